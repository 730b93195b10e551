import type {
  AdmissionOperation,
  BoundWhy,
  PropertyWhy,
} from "@receipts/formats/solver/admission.ts";
import { type BoundRefusal, explainer, type Refusal } from "../decide/explain.ts";
import { type Fewest, type Holders, namedMax } from "../decide/holders.ts";
import type { Question, Reason } from "../decide/question.ts";
import { admittedRanges, fitsAfterWrite } from "../decide/ranges.ts";
import type { Judged } from "../judge.ts";
import { ageOf } from "../program/requests.ts";

/** Returns a function that builds one entry of the result's `operations`, with its fields in the schema's order. */
export function operationEntries(
  judged: Judged,
  holders: Holders,
): (at: number) => AdmissionOperation {
  const { question, decision, requests, shown, operations } = judged;
  const explain = explainer(question, decision, holders);
  const rangeOf = admittedRanges(question, decision);
  const fitsAfter = fitsAfterWrite(question, decision);
  const decided = (at: number) => {
    const path = decision.componentOf.has(at) ? "search" : "escrow";
    const range = rangeOf(at);
    const admittedIff = range && {
      amountAtLeast: range.low?.toString() ?? null,
      amountAtMost: range.high?.toString() ?? null,
      given: range.given,
    };
    if (decision.admitted[at] === true) return { path, verdict: "admitted", admittedIff } as const;
    const why = whyOf(explain(at), question, holders);
    return { path, verdict: "deferred", why, admittedIff, fitsAfterWrite: fitsAfter(at) } as const;
  };
  return (at) => {
    const operation = question.operations[at];
    const request = requests[at];
    if (operation === undefined || request === undefined)
      throw new RangeError(`no operation ${at}`);
    const entry = {
      id: operation.id,
      operation: request.handler,
      input: shown(request),
      age: ageOf(operations?.[at]),
      footprint: operation.footprint.slice(),
      effects: operation.effects.map(({ key, delta }) => ({
        key: question.keys[key]?.key ?? "",
        delta: String(delta),
      })),
    };
    // Extending the entry avoids copying it for each operation of a large batch.
    return Object.assign(entry, barred(judged, at) ?? decided(at));
  };
}

export function idAt(question: Question, at: number): string {
  const id = question.operations[at]?.id;
  if (id === undefined) throw new RangeError(`no operation ${at}`);
  return id;
}

/** Returns the verdict of a refused or inconclusive operation, and undefined for any other. */
function barred({ question, decision, replay: { drift }, start }: Judged, at: number) {
  if (drift !== undefined) {
    const about =
      drift.operation === undefined ? {} : { operation: idAt(question, drift.operation) };
    return { verdict: "inconclusive", reason: "model drift", about } as const;
  }
  const reason = decision.reasons[at];
  if (reason === undefined) return undefined;
  if (reason.reason === "refused") return { verdict: "refused", rule: reason.rule } as const;
  return { verdict: "inconclusive", ...reasonOf(reason, question, start?.near) } as const;
}

type Inconclusive = Extract<AdmissionOperation, { readonly verdict: "inconclusive" }>;

function reasonOf(
  reason: Exclude<Reason, { readonly reason: "refused" }>,
  question: Question,
  near: ((key: string) => readonly string[]) | undefined,
): Pick<Inconclusive, "reason" | "about"> {
  switch (reason.reason) {
    case "unclassified write":
    case "no implementing write":
      return { reason: reason.reason, about: { operation: reason.operation } };
    case "unknown key": {
      const [key = ""] = reason.keys;
      const nearest = near?.(key) ?? [];
      return {
        reason: "unknown key",
        about: {
          key,
          keys: [...reason.keys],
          ...(nearest.length === 0 ? {} : { near: [...nearest] }),
        },
      };
    }
    case "initial state violates": {
      const [first = ""] = reason.violated;
      return {
        reason: `initial state violates ${first}`,
        about: { key: question.keys[reason.key]?.key ?? "", violated: [...reason.violated] },
      };
    }
    case "search bound exhausted": {
      const { component, size, bound } = reason;
      return { reason: "search bound exhausted", about: { component, size, bound } };
    }
  }
}

/** Returns the bounds, or the property, that left an operation out. */
function whyOf(refusal: Refusal, question: Question, holders: Holders): (BoundWhy | PropertyWhy)[] {
  if (refusal.tag === "bounds") {
    return refusal.failing.map((failing) => boundWhy(failing, question, holders));
  }
  const { property, component, smallest, repair } = refusal;
  const ids = (operations: readonly number[]): string[] =>
    operations.map((at) => idAt(question, at));
  return [
    {
      property: question.properties[property]?.name ?? "",
      component,
      with: ids(refusal.with),
      smallest: { count: smallest.length, ids: ids(smallest) },
      repair: repair === undefined ? null : { count: repair.length, ids: ids(repair) },
    },
  ];
}

function boundWhy(failing: BoundRefusal, question: Question, holders: Holders): BoundWhy {
  const { limit, key, headroom, need, shortfall, side, upTo, total, smallest, repair } = failing;
  const state = question.keys[key];
  const list = holders[side][key] ?? [];
  const holderId = (at: number): string => idAt(question, list[at]?.operation ?? -1);
  const few = ({ count, members }: Fewest) => ({ count, ids: members?.map(holderId) });
  return {
    bound: limit.name,
    key: state?.key ?? "",
    limit: String(limit.limit),
    initial: String(state?.initial ?? 0),
    headroom: String(headroom),
    need: String(need),
    shortfall: String(shortfall),
    heldBy: {
      side,
      upTo,
      total: String(total),
      ids: upTo <= namedMax ? list.slice(0, upTo).map((_, at) => holderId(at)) : undefined,
    },
    smallest: few(smallest),
    repair: repair === undefined ? null : few(repair),
    admissibleIf: {
      depositAtLeast: side === "debits" ? String(shortfall) : undefined,
      withdrawalAtLeast: side === "credits" ? String(shortfall) : undefined,
      amountAtMost: String(headroom),
    },
  };
}
