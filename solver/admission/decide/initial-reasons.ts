import { indexPropertiesByKey } from "./components.ts";
import { getHeadroom, getLimitHeadroom } from "./escrow.ts";
import type {
  AdmissionProblem,
  BalanceProperty,
  BlockingReason,
  KeyState,
  ProblemOperation,
} from "./question.ts";

/**
 * Returns, for each operation, why it cannot be decided regardless of the others, or `undefined`. An unknown key takes
 * precedence over a key whose initial balance already violates a bound or a property. From such a state, no order can
 * make the property hold at every step.
 */
export function findInitialReasons(
  problem: AdmissionProblem,
): readonly (BlockingReason | undefined)[] {
  const violated = findInitialViolations(problem);
  return problem.operations.map((operation) => findReason(operation, problem, violated));
}

function findReason(
  operation: ProblemOperation,
  problem: AdmissionProblem,
  violated: ReadonlyMap<number, readonly string[]>,
): BlockingReason | undefined {
  if (operation.blockedBy !== undefined) return operation.blockedBy;
  if (operation.touches.length < operation.footprint.length) {
    const known = new Set(operation.touches.map((key) => problem.keys[key]?.key));
    return {
      reason: "unknown key",
      keys: operation.footprint.filter((key) => !known.has(key)),
    };
  }
  if (violated.size === 0) return undefined;
  const touched = [...operation.touches, ...(operation.sums ?? [])];
  const broken = touched.filter((key) => violated.has(key));
  const [key] = broken;
  if (key === undefined) return undefined;
  const names = new Set(broken.flatMap((index) => violated.get(index) ?? []));
  return { reason: "initial state violates", key, violated: [...names] };
}

/** Returns, for each key, the bounds, then the properties, that the initial state breaks. */
export function findInitialViolations(
  problem: AdmissionProblem,
): ReadonlyMap<number, readonly string[]> {
  const falseAtStart = problem.properties.map((property) => !holdsAtStart(problem, property));
  const readers = indexPropertiesByKey(problem);
  const { debits, credits } = getHeadroom(problem.keys);
  const violated = new Map<number, readonly string[]>();
  for (const [key, state] of problem.keys.entries()) {
    const isOutOfBounds = (debits[key] ?? 0) < 0 || (credits[key] ?? 0) < 0;
    const names = isOutOfBounds ? [...getViolatedBounds(state)] : [];
    for (const index of readers[key] ?? []) {
      if (falseAtStart[index] === true) names.push(problem.properties[index]?.name ?? "");
    }
    if (names.length > 0) violated.set(key, names);
  }
  return violated;
}

function getViolatedBounds(state: KeyState): readonly string[] {
  return state.limits
    .filter((limit) => getLimitHeadroom(state.initial, limit) < 0)
    .map((limit) => limit.name);
}

function holdsAtStart(problem: AdmissionProblem, property: BalanceProperty): boolean {
  return property.holds(property.keys.map((key) => problem.keys[key]?.initial ?? 0));
}
