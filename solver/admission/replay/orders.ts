import type { AdmissionDecision } from "../decide/decide.ts";
import type { AdmissionProblem, KeyEffect } from "../decide/question.ts";

/** An order of all admitted operations, as operation indices. */
export type NamedOrder = {
  readonly name: "witness" | "reverse" | "debits first";
  readonly order: readonly number[];
};

/**
 * `witness` replays only the order in which the operations will be applied (the witness order). `all` also replays
 * adversarial orders and subsets of the operations.
 */
export type ReplayMode = "witness" | "all";

/**
 * Returns the witness order and two adversarial orders, which expose handlers that wrongly reject an operation when a
 * balance is close to its bound. Operations that affect the same properties (a component) always keep their relative
 * witness order, because only that order is guaranteed to be safe.
 */
export function getReplayOrders(
  problem: AdmissionProblem,
  decision: AdmissionDecision,
  mode: ReplayMode = "all",
): readonly NamedOrder[] {
  const arrivalOrder = getAdmittedInOrder(decision);
  const applyWitnesses = (order: readonly number[]): readonly number[] =>
    preserveWitnessOrders(decision, order);
  const witness: NamedOrder = { name: "witness", order: applyWitnesses(arrivalOrder) };
  if (mode === "witness") return [witness];
  return [
    witness,
    { name: "reverse", order: applyWitnesses(arrivalOrder.toReversed()) },
    { name: "debits first", order: applyWitnesses(orderDebitsFirst(problem, arrivalOrder)) },
  ];
}

/**
 * Returns the order in which the admitted operations must be applied. If none of them affects a property, any order is
 * safe.
 */
export function getWitnessOrder(decision: AdmissionDecision): readonly number[] {
  return preserveWitnessOrders(decision, getAdmittedInOrder(decision));
}

/** Returns the positions of the admitted operations, in arrival order. */
export function getAdmittedInOrder({ admitted }: AdmissionDecision): readonly number[] {
  const arrivalOrder: number[] = [];
  for (const [index, isAdmitted] of admitted.entries()) if (isAdmitted) arrivalOrder.push(index);
  return arrivalOrder;
}

/** Reorders each component's operations into its witness order, within the positions that they occupy in `order`. */
function preserveWitnessOrders(
  decision: AdmissionDecision,
  order: readonly number[],
): readonly number[] {
  if (decision.componentByOperation.size === 0) return order;
  const witnessIterators = decision.components.map(({ witness }) =>
    (witness?.order ?? []).values(),
  );
  return order.map((index) => {
    const component = decision.componentByOperation.get(index);
    if (component === undefined) return index;
    const nextOperation = witnessIterators[component]?.next().value;
    if (nextOperation === undefined) throw new Error(`operation ${index} is in no witness`);
    return nextOperation;
  });
}

/**
 * Orders debits before credits where possible: an operation is scheduled only after all debits of the keys that it
 * credits. If operations wait for each other in a cycle, the earliest one is scheduled first.
 */
function orderDebitsFirst(
  problem: AdmissionProblem,
  arrivalOrder: readonly number[],
): readonly number[] {
  const { debitsLeft, creditors } = countDebits(problem, arrivalOrder);
  const pendingKeyCounts = new Int32Array(problem.operations.length);
  const ready: number[] = [];
  for (const index of arrivalOrder) {
    let pendingKeys = 0;
    for (const { key, delta } of getEffects(problem, index)) {
      if (delta > 0 && (debitsLeft[key] ?? 0) > 0) pendingKeys += 1;
    }
    pendingKeyCounts[index] = pendingKeys;
    if (pendingKeys === 0) ready.push(index);
  }
  const isScheduled = new Uint8Array(problem.operations.length);
  const scheduled: number[] = [];
  const schedule = (index: number): void => {
    if (isScheduled[index] === 1) return;
    isScheduled[index] = 1;
    scheduled.push(index);
    for (const { key, delta } of getEffects(problem, index)) if (delta < 0) recordDebit(key);
  };
  const recordDebit = (key: number): void => {
    const remaining = (debitsLeft[key] ?? 0) - 1;
    debitsLeft[key] = remaining;
    if (remaining === 0) for (const creditor of creditors[key] ?? []) decrementWaits(creditor);
  };
  const decrementWaits = (index: number): void => {
    const remaining = (pendingKeyCounts[index] ?? 0) - 1;
    pendingKeyCounts[index] = remaining;
    if (remaining === 0) ready.push(index);
  };
  let readyCursor = 0;
  for (const earliest of arrivalOrder) {
    for (; readyCursor < ready.length; readyCursor += 1) schedule(ready[readyCursor] ?? earliest);
    schedule(earliest);
  }
  return scheduled;
}

/** Returns, for each key, how many operations debit it and which ones credit it. */
function countDebits(
  problem: AdmissionProblem,
  arrivalOrder: readonly number[],
): { readonly debitsLeft: Int32Array; readonly creditors: readonly (readonly number[])[] } {
  const debitsLeft = new Int32Array(problem.keys.length);
  const creditors: number[][] = problem.keys.map(() => []);
  for (const index of arrivalOrder) {
    for (const { key, delta } of getEffects(problem, index)) {
      if (delta < 0) debitsLeft[key] = (debitsLeft[key] ?? 0) + 1;
      else creditors[key]?.push(index);
    }
  }
  return { debitsLeft, creditors };
}

function getEffects(problem: AdmissionProblem, index: number): readonly KeyEffect[] {
  return problem.operations[index]?.effects ?? [];
}
