import { add, type Int, subtract } from "../../bosatsu/evaluate/int.ts";
import { getAffectedProperties, indexPropertiesByKey } from "./components.ts";
import { sumDemand } from "./contention.ts";
import type { AdmissionDecision } from "./decide.ts";
import {
  createReservations,
  getHeadroom,
  getLimitedSide,
  getLimitHeadroom,
  getReserved,
  type Reservations,
  reserveOperation,
} from "./escrow.ts";
import {
  type AdmissionProblem,
  type BalanceSide,
  getMagnitude,
  getOppositeSide,
  getSide,
  type ProblemOperation,
} from "./question.ts";

/** The integers from `low` to `high`. An end is `undefined` if it is unbounded. */
export type IntRange = { readonly low: Int | undefined; readonly high: Int | undefined };

/**
 * Returns, for each key, the range of initial balances for which all decidable operations, even deferred ones, would
 * satisfy its bounds in every order. A lower bound must leave room for all debits, and an upper bound for all credits.
 */
export function getIndependentRanges(
  problem: AdmissionProblem,
  decision: AdmissionDecision,
): readonly IntRange[] {
  const demand = sumDemand(problem, decision);
  const headroom = getHeadroom(problem.keys);
  return problem.keys.map(({ initial }, key) => {
    const getSlack = (side: BalanceSide): Int | undefined => {
      const sideHeadroom = headroom[side][key];
      return sideHeadroom === undefined
        ? undefined
        : subtract(sideHeadroom, getReserved(demand, side, key));
    };
    const below = getSlack("debits");
    const above = getSlack("credits");
    return {
      low: below === undefined ? undefined : subtract(initial, below),
      high: above === undefined ? undefined : add(initial, above),
    };
  });
}

/**
 * What is held fixed while an operation's amount varies: the rest of the batch, or the other admitted operations. The
 * result's JSON stores this under `given`.
 */
type RangeAssumption = "the batch" | "the other admitted";

type AdmittedRange = IntRange & { readonly given: RangeAssumption };

/**
 * Returns the range of amounts for which the operation at this index is admitted, or `undefined` if those amounts are
 * not a simple range.
 */
export type RangeLookup = (index: number) => AdmittedRange | undefined;

/**
 * Returns the amounts for which the bounds admit an operation, if it affects no property and all its effects have the
 * same magnitude. A negative amount stands for the same effects in the opposite direction.
 *
 * In greedy mode without searched components, only earlier operations reserve the headroom that it needs, so the range
 * predicts the result of deciding the whole batch again. Otherwise it says whether the operation could join the other
 * admitted ones.
 */
export function getAdmittedRanges(
  problem: AdmissionProblem,
  decision: AdmissionDecision,
): RangeLookup {
  const { mode, components, componentByOperation, admitted } = decision;
  const dependsOnlyOnEarlier =
    mode === "greedy" && components.every(({ searchTables }) => searchTables === undefined);
  const assumption = dependsOnlyOnEarlier ? "the batch" : "the other admitted";
  const reserved = dependsOnlyOnEarlier
    ? createReservations(problem.keys.length)
    : decision.reserved;
  const getFittingRange = createFittingRangeLookup(problem, reserved);
  const ranges = problem.operations.map((operation, index): AdmittedRange | undefined => {
    const hasRange = !componentByOperation.has(index) && hasUniformMagnitude(operation);
    // An admitted operation's own reservation does not count against it.
    const range = hasRange
      ? getFittingRange(operation, !dependsOnlyOnEarlier && admitted[index] === true)
      : undefined;
    if (dependsOnlyOnEarlier && admitted[index] === true) reserveOperation(reserved, operation);
    return range && { low: range.low, high: range.high, given: assumption };
  });
  return (index) => ranges[index];
}

/**
 * Returns a function that computes the range of amounts for which an operation fits on top of `reserved`. Its
 * `isReserved` argument says that `reserved` already includes the operation.
 */
function createFittingRangeLookup(
  { keys }: AdmissionProblem,
  reserved: Reservations,
): (operation: ProblemOperation, isReserved: boolean) => IntRange {
  const headroom = getHeadroom(keys);
  return ({ effects }, isReserved) => {
    let reverseLimit: Int | undefined;
    let high: Int | undefined;
    for (const { key, delta } of effects) {
      const side = getSide(delta);
      const oppositeSide = getOppositeSide(side);
      const oppositeHeadroom = toAmountLimit(headroom[oppositeSide][key]);
      if (oppositeHeadroom !== undefined)
        reverseLimit = minDefined(
          reverseLimit,
          subtract(oppositeHeadroom, getReserved(reserved, oppositeSide, key)),
        );
      const sameSideHeadroom = toAmountLimit(headroom[side][key]);
      if (sameSideHeadroom === undefined) continue;
      const remaining = subtract(sameSideHeadroom, getReserved(reserved, side, key));
      high = minDefined(high, isReserved ? add(remaining, getMagnitude(delta)) : remaining);
    }
    return { low: reverseLimit === undefined ? undefined : subtract(0, reverseLimit), high };
  };
}

/** If a bound is violated initially, any positive amount moves towards it, and no other amount is admitted. */
function toAmountLimit(headroom: Int | undefined): Int | undefined {
  return headroom !== undefined && headroom < 0 ? -1 : headroom;
}

function minDefined(current: Int | undefined, candidate: Int): Int {
  return current !== undefined && current < candidate ? current : candidate;
}

function hasUniformMagnitude({ effects }: ProblemOperation): boolean {
  const [first] = effects;
  if (first === undefined) return false;
  const size = getMagnitude(first.delta);
  return effects.every(({ delta }) => getMagnitude(delta) === size);
}

/**
 * Returns a function that checks whether an operation could be admitted on its own, starting from the state after all
 * admitted operations are applied.
 */
export function createFitsAfterWriteCheck(
  problem: AdmissionProblem,
  decision: AdmissionDecision,
): (index: number) => boolean {
  const { reserved } = decision;
  const final = problem.keys.map(({ initial }, key) =>
    add(
      subtract(initial, getReserved(reserved, "debits", key)),
      getReserved(reserved, "credits", key),
    ),
  );
  const propertiesByKey = indexPropertiesByKey(problem);
  return (index) => {
    const operation = problem.operations[index];
    if (operation === undefined) throw new RangeError(`no operation ${index}`);
    const deltaByKey = new Map(operation.effects.map(({ key, delta }) => [key, delta]));
    const getBalanceAfter = (key: number): Int => add(final[key] ?? 0, deltaByKey.get(key) ?? 0);
    return (
      operation.effects.every(({ key, delta }) =>
        problem.keys[key]?.limits.every(
          (limit) =>
            getLimitedSide(limit) !== getSide(delta) ||
            getLimitHeadroom(getBalanceAfter(key), limit) >= 0,
        ),
      ) &&
      getAffectedProperties(operation, propertiesByKey).every((property) => {
        const declared = problem.properties[property];
        return declared?.holds(declared.keys.map(getBalanceAfter)) === true;
      })
    );
  };
}
