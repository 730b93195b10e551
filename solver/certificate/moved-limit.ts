import type { Admission } from "@receipts/formats/solver/admission.ts";
import { type ClaimCheck, Expectation, expectedIf } from "./claim.ts";
import { getBoundHeadroom, getBoundSide } from "./indexed-result.ts";

/**
 * Checks a step's only operation if it is deferred because its writes to a database move a limit past a balance. It has
 * no effects and takes no part in the other claims, so the returned result has it as refused.
 */
export function checkMovedLimit(admission: Admission, check: ClaimCheck): Admission {
  const [operation, second] = admission.operations;
  if (admission.database === undefined || second !== undefined) return admission;
  if (operation?.verdict !== "deferred" || operation.effects.length > 0) return admission;
  const pointer = "/operations/0/why";
  const trace = operation.why.find((each) => "bound" in each);
  const state = admission.keys.find(
    ({ key }) => key === trace?.key && operation.footprint.includes(key),
  );
  const bound = state?.bounds.find(({ name }) => name === trace?.bound);
  if (trace === undefined || state === undefined || bound === undefined) {
    check(pointer, operation.why, new Expectation("a bound on a key of the footprint"));
    return admission;
  }
  const [headroom, need] = [getBoundHeadroom(state.initial, bound), BigInt(trace.need)];
  const [side, shortfall] = [getBoundSide(bound), String(need - headroom)];
  const change = side === "debits" ? "depositAtLeast" : "withdrawalAtLeast";
  const expected = {
    ...trace,
    limit: bound.limit,
    initial: state.initial,
    headroom: String(headroom),
    need: expectedIf(
      trace.need,
      headroom < need && need <= 0n,
      "above the headroom, and at most 0",
    ),
    shortfall,
    heldBy: { side, upTo: 0, total: "0", ids: [] },
    smallest: { count: 0, ids: [] },
    repair: null,
    admissibleIf: { [change]: shortfall, amountAtMost: String(headroom) },
  };
  check(pointer, operation.why, [expected]);
  const starving = admission.starving?.filter((id) => id !== operation.id);
  return {
    ...admission,
    starving,
    operations: [{ ...operation, verdict: "refused", rule: bound.name }],
  };
}
