import type {
  Admission,
  AdmissionComponent,
  AdmissionReplay,
} from "@receipts/formats/solver/admission.ts";
import type { AdmissionInParts } from "@receipts/formats/solver/admission-text.ts";
import { starvingAge } from "@receipts/formats/solver/batch.ts";
import { positionAt } from "../../bosatsu/tree/source.ts";
import type { Decision } from "../decide/decide.ts";
import { noReservations } from "../decide/escrow.ts";
import { holdersOf } from "../decide/holders.ts";
import { priceOf } from "../decide/price.ts";
import { isUndecided, type Question } from "../decide/question.ts";
import type { Judged } from "../judge.ts";
import { ageOf } from "../program/requests.ts";
import type { Drift } from "../replay/drift.ts";
import { admittedInOrder, witnessOrder } from "../replay/orders.ts";
import { keyEntries } from "./keys.ts";
import { idAt, operationEntries } from "./operations.ts";

export type AdmissionFiles = Pick<
  Admission,
  "sources" | "batch" | "carried" | "state" | "handlers" | "scale" | "database"
>;

/**
 * Builds the result. Keys and operations are rebuilt on each iteration, because storing them would take
 * more memory than the rest of a large batch. A drift revokes every verdict.
 */
export function resultInParts(judged: Judged, files: AdmissionFiles): AdmissionInParts {
  const { question, replay } = judged;
  const drifted = replay.drift !== undefined;
  const decision = drifted ? nothingAdmitted(judged.decision) : judged.decision;
  const undecided = nothingDecided(decision);
  const price = drifted || undecided ? null : priceOf(question, decision);
  const admitted = admittedInOrder(decision).map((at) => idAt(question, at));
  const standing = { ...judged, decision };
  const holders = holdersOf(question, decision.admitted);
  const searched = decision.components.some(({ witness }) => witness !== undefined);
  return {
    schema: isNewer(judged, files) ? "yichus.admission/2" : "yichus.admission/1",
    ...files,
    searchBound: question.searchBound,
    mode: decision.mode,
    keys: lazyList(question.keys.length, keyEntries(standing, holders, !drifted && !undecided)),
    operations: lazyList(question.operations.length, operationEntries(standing, holders)),
    components: decision.components.map((component) => componentIn(question, component)),
    admitted,
    order: searched ? witnessOrder(decision).map((at) => idAt(question, at)) : "any",
    ...(files.carried === undefined ? {} : { starving: starvingIn(judged, decision) }),
    rounds: { serial: admitted.length, escrow: admitted.length === 0 ? 0 : 1 },
    price,
    replay:
      files.handlers === "none" && !drifted
        ? { ...noReplay }
        : replayIn(judged, undecided && !drifted),
  };
}

const noReplay = {
  status: "not run",
  orders: 0,
  steps: 0,
  subsets: { groups: 0, of: 0, steps: 0 },
  drift: null,
} as const;

/** Returns whether the result needs version 2 of the schema. */
function isNewer({ decision }: Judged, { state, handlers, scale }: AdmissionFiles): boolean {
  const isGiven = state !== undefined || handlers !== undefined || scale !== undefined;
  return isGiven || decision.reasons.some((reason) => reason?.reason === "refused");
}

function lazyList<Item>(count: number, build: (at: number) => Item): Iterable<Item> {
  return {
    *[Symbol.iterator]() {
      for (let at = 0; at < count; at += 1) yield build(at);
    },
  };
}

function starvingIn(
  { operations, replay }: Judged,
  { reasons, admitted }: Pick<Decision, "reasons" | "admitted">,
): string[] {
  if (replay.drift !== undefined) return [];
  return (operations ?? []).flatMap((operation, at) => {
    const age = ageOf(operation) ?? 0;
    const isLeftOut = reasons[at] === undefined && admitted[at] !== true;
    return isLeftOut && age + 1 >= starvingAge ? [operation.id] : [];
  });
}

function nothingAdmitted(decision: Decision): Decision {
  return {
    ...decision,
    admitted: decision.admitted.map(() => false),
    held: noReservations(decision.held.debits.length),
    components: decision.components.map((component) => ({
      ...component,
      admitted: [],
      witness: undefined,
    })),
  };
}

/** Returns whether the batch has operations and all are inconclusive. */
function nothingDecided({ reasons }: Decision): boolean {
  return reasons.length > 0 && reasons.every(isUndecided);
}

function componentIn(
  question: Question,
  component: Decision["components"][number],
): AdmissionComponent {
  const ids = (list: readonly number[]): string[] => list.map((at) => idAt(question, at));
  const { witness } = component;
  return {
    keys: component.keys.map((key) => question.keys[key]?.key ?? ""),
    properties: component.properties.map((at) => question.properties[at]?.name ?? ""),
    candidates: ids(component.operations),
    searched: component.searched !== undefined,
    admitted: ids(component.admitted),
    order: ids(witness?.order ?? []),
    safeOrders: witness === undefined ? null : String(witness.safeOrders),
    allOrders: witness === undefined ? null : String(witness.allOrders),
  };
}

/** Returns the `replay` field of a result. */
export function replayIn(
  { question, requests, replay, texts }: Judged,
  notRun: boolean,
): AdmissionReplay {
  const { orders, steps, subsets, drift } = replay;
  if (drift !== undefined) {
    return { status: "drift", orders, steps, subsets, drift: driftIn(drift) };
  }
  return { status: notRun ? "not run" : "verified", orders, steps, subsets, drift: null };

  function driftIn(found: Drift): NonNullable<AdmissionReplay["drift"]> {
    const { order, after, operation, key, expected, got, place } = found;
    const { line, column } = positionAt(texts.get(place.path) ?? "", place.region.start);
    return {
      order,
      after: after.map((at) => idAt(question, at)),
      step: operation === undefined ? 0 : after.length + 1,
      id: operation === undefined ? null : idAt(question, operation),
      operation: operation === undefined ? null : (requests[operation]?.handler ?? null),
      key,
      expected: expected === undefined ? null : String(expected),
      got: got === undefined ? null : String(got),
      position: { path: place.path, line, column },
    };
  }
}
