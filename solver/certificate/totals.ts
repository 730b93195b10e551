import type { Admission, ModelDrift } from "@receipts/formats/solver/admission.ts";
import { starvingAge } from "@receipts/formats/solver/batch.ts";
import { type ClaimCheck, Expectation, expectedIf, expectedInRange } from "./claim.ts";
import type { CheckGroup, IndexedResult } from "./indexed-result.ts";

/** Checks the result's counts of write rounds and replay steps, and the operations carried over from earlier batches. */
export const checkTotals: CheckGroup = (indexedResult, check) => {
  const { admission, admitted } = indexedResult;
  const size = admitted.length;
  check("/rounds", admission.rounds, { serial: size, escrow: size === 0 ? 0 : 1 });
  checkReplay(indexedResult, check);
  checkCarried(admission, check);
};

/**
 * The number of orders whose replay has started by the time a drift (a handler's deviation from the specification) is
 * found, by the phase in which it is found.
 */
const ordersStartedAtDrift: Readonly<Record<ModelDrift["order"], number>> = {
  start: 0,
  refused: 0,
  witness: 1,
  reverse: 2,
  "debits first": 3,
  subset: 3,
};

/** A replayed group has at most 8 operations. From each of its 2^8 subsets, every operation outside the subset is run. */
const groupStepsMax = 8 * 2 ** 7;

function checkReplay(indexedResult: IndexedResult, check: ClaimCheck): void {
  const { operations, replay } = indexedResult.admission;
  const { status, orders, steps, subsets, drift } = replay;
  const size = indexedResult.admitted.length;
  if (indexedResult.admission.handlers === "none") {
    const notRun = { status: "not run", orders: 0, steps: 0, drift: null };
    check("/replay", indexedResult.admission.replay, {
      ...notRun,
      subsets: { groups: 0, of: 0, steps: 0 },
    });
    return;
  }
  if (drift === null) {
    check("/replay/status", status, indexedResult.isDecided ? "verified" : "not run");
    // The replay runs either one order (the one in which the operations are applied), or that order and two
    // adversarial ones.
    const expectedOrders = orders === 1 ? 1 : 3;
    check("/replay/orders", orders, size === 0 ? 0 : expectedOrders);
    check("/replay/steps", steps, orders * size);
  } else {
    check("/replay/status", status, "drift");
    check("/replay/orders", orders, ordersStartedAtDrift[drift.order]);
    check("/replay/steps", steps, orders < 2 ? drift.step : steps);
    checkDrift(indexedResult, drift, check);
  }
  const hasGroups = drift === null ? orders === 3 : drift.order === "subset";
  const maxGroups = hasGroups ? operations.length : 0;
  check(
    "/replay/subsets/of",
    subsets.of,
    expectedInRange(subsets.of, Math.min(1, maxGroups), maxGroups),
  );
  check("/replay/subsets/groups", subsets.groups, expectedInRange(subsets.groups, 0, subsets.of));
  const maxSteps = subsets.groups * groupStepsMax;
  check(
    "/replay/subsets/steps",
    subsets.steps,
    expectedInRange(subsets.steps, subsets.groups, maxSteps),
  );
}

function checkDrift(
  { admission, keys }: IndexedResult,
  drift: ModelDrift,
  check: ClaimCheck,
): void {
  const { order, after: predecessorIds, step, id, key, expected, got: actual } = drift;
  const preceding = admission.operations.filter((each) => predecessorIds.includes(each.id));
  const driftedOperation = admission.operations.find((each) => each.id === id);
  const precedingIds = new Set(preceding.map((each) => each.id).filter((each) => each !== id));
  const isStart = order === "start";
  check(
    "/replay/drift/after",
    predecessorIds,
    isStart ? [] : [...new Set(predecessorIds.filter((each) => precedingIds.has(each)))],
  );
  check("/replay/drift/step", step, isStart ? 0 : predecessorIds.length + 1);
  check(
    "/replay/drift/id",
    id,
    isStart ? null : (driftedOperation?.id ?? new Expectation("an operation of the batch")),
  );
  check("/replay/drift/operation", drift.operation, driftedOperation?.operation ?? null);
  const executed = driftedOperation === undefined ? preceding : [...preceding, driftedOperation];
  const state = keys.get(key);
  const balance = executed
    .flatMap(({ effects }) => effects.filter((effect) => effect.key === key))
    .reduce((total, { delta }) => total + BigInt(delta), BigInt(state?.initial ?? 0));
  const isKey = state !== undefined && state.sumOf === undefined;
  // With a given state, the result lists only the keys that the batch touches.
  const isListed = isKey || admission.state === undefined;
  const declaredBalance = isKey ? String(balance) : null;
  check("/replay/drift/expected", expected, isListed ? declaredBalance : expected);
  check("/replay/drift/got", actual, expectedIf(actual, actual !== expected, "another balance"));
}

/**
 * Checks that operations carried over from earlier batches come first, and that repeatedly deferred ones are listed
 * under `starving`.
 */
function checkCarried({ operations, carried, starving }: Admission, check: ClaimCheck): void {
  let mayBeCarried = carried !== undefined;
  const starvingIds: string[] = [];
  for (const [index, { id, age = 0, verdict }] of operations.entries()) {
    mayBeCarried = mayBeCarried && age > 0;
    check(`/operations/${index}/age`, operations[index]?.age, mayBeCarried ? age : undefined);
    if (verdict === "deferred" && age + 1 >= starvingAge) starvingIds.push(id);
  }
  check("/starving", starving, carried === undefined ? undefined : starvingIds);
}
