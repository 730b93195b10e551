import { indexPropertiesByKey } from "./components.ts";
import { getHeadroom, getLimitHeadroom } from "./escrow.ts";
import {
  type AdmissionProblem,
  type BalanceProperty,
  type BlockingReason,
  getSide,
  type KeyState,
  type ProblemOperation,
} from "./question.ts";

/**
 * Returns, for each operation, why it cannot be decided regardless of the other operations, or `undefined` if it can
 * be. An unknown key takes precedence over a key whose initial balance already violates a bound or a property. Such a
 * key blocks the operation because no order can then make the invariant hold at every step. The exception is an
 * operation that moves the key towards the bounds that it violates, such as a deposit to an overdrawn account. With
 * `defersBeyondBounds`, so is one that leaves it unchanged, and one that moves it further away, which never fits.
 */
export function findInitialReasons(
  problem: AdmissionProblem,
): readonly (BlockingReason | undefined)[] {
  const violationsByKey = findInitialViolations(problem);
  const violatedProperties = problem.properties.filter((each) => !holdsInitially(problem, each));
  const keysOfViolatedProperties = new Set(violatedProperties.flatMap(({ keys }) => keys));
  const violations = { violationsByKey, keysOfViolatedProperties };
  return problem.operations.map((operation) => findReason(operation, problem, violations));
}

type InitialViolations = {
  readonly violationsByKey: ReadonlyMap<number, readonly string[]>;
  readonly keysOfViolatedProperties: ReadonlySet<number>;
};

function findReason(
  operation: ProblemOperation,
  problem: AdmissionProblem,
  { violationsByKey, keysOfViolatedProperties }: InitialViolations,
): BlockingReason | undefined {
  if (operation.blockedBy !== undefined) return operation.blockedBy;
  if (operation.touches.length < operation.footprint.length) {
    const knownKeys = new Set(operation.touches.map((key) => problem.keys[key]?.key));
    return {
      reason: "unknown key",
      keys: operation.footprint.filter((key) => !knownKeys.has(key)),
    };
  }
  if (violationsByKey.size === 0) return undefined;
  const isBlocking = (key: number): boolean =>
    violationsByKey.has(key) &&
    (keysOfViolatedProperties.has(key) || !isDecidedByBounds(problem, operation, key));
  return listTouched(operation).some(isBlocking)
    ? findViolationReason(operation, violationsByKey)
    : undefined;
}

/** Returns the reason that lists the initial violations on an operation's keys, or undefined if there are none. */
export function findViolationReason(
  operation: ProblemOperation,
  violationsByKey: InitialViolations["violationsByKey"],
): BlockingReason | undefined {
  const violatedKeys = listTouched(operation).filter((key) => violationsByKey.has(key));
  const [key] = violatedKeys;
  if (key === undefined) return undefined;
  const names = new Set(violatedKeys.flatMap((index) => violationsByKey.get(index) ?? []));
  return { reason: "initial state violates", key, violated: [...names] };
}

function listTouched({ touches, sums = [] }: ProblemOperation): readonly number[] {
  return [...touches, ...sums];
}

/** Returns whether the bounds of a key that violates one of them give a verdict on the operation. */
function isDecidedByBounds(
  { keys, defersBeyondBounds = false }: AdmissionProblem,
  { effects }: ProblemOperation,
  key: number,
): boolean {
  if (defersBeyondBounds) return true;
  const effect = effects.find((each) => each.key === key);
  return effect !== undefined && (getHeadroom(keys)[getSide(effect.delta)][key] ?? 0) >= 0;
}

/** Returns, for each key, the names of the bounds and then the properties that the initial state violates. */
export function findInitialViolations(
  problem: AdmissionProblem,
): ReadonlyMap<number, readonly string[]> {
  const isViolatedInitially = problem.properties.map(
    (property) => !holdsInitially(problem, property),
  );
  const propertiesByKey = indexPropertiesByKey(problem);
  const { debits, credits } = getHeadroom(problem.keys);
  const violationsByKey = new Map<number, readonly string[]>();
  for (const [key, state] of problem.keys.entries()) {
    const isOutOfBounds = (debits[key] ?? 0) < 0 || (credits[key] ?? 0) < 0;
    const names = isOutOfBounds ? [...getViolatedBounds(state)] : [];
    for (const index of propertiesByKey[key] ?? []) {
      if (isViolatedInitially[index] === true) names.push(problem.properties[index]?.name ?? "");
    }
    if (names.length > 0) violationsByKey.set(key, names);
  }
  return violationsByKey;
}

function getViolatedBounds(state: KeyState): readonly string[] {
  return state.limits
    .filter((limit) => getLimitHeadroom(state.initial, limit) < 0)
    .map((limit) => limit.name);
}

function holdsInitially(problem: AdmissionProblem, property: BalanceProperty): boolean {
  return property.holds(property.keys.map((key) => problem.keys[key]?.initial ?? 0));
}
