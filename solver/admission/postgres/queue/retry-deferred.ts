import { add, type Int, subtract } from "../../../bosatsu/evaluate/int.ts";
import { breaksLimit, getLimitHeadroom, getReserved } from "../../decide/escrow.ts";
import type { AdmissionProblem, ProblemOperation } from "../../decide/question.ts";
import type { BatchDecision } from "../../decide-batch.ts";

/**
 * Returns the indexes of the deferred operations that the next batch could admit. An operation qualifies if it stays
 * within the bounds when applied to the balances after this write, either alone or after the retryable operations
 * before it.
 */
export function findRetryable(batchDecision: BatchDecision): ReadonlySet<number> {
  const { problem, decision } = batchDecision;
  const retryable = new Set<number>();
  if (!decision.admitted.includes(false)) return retryable;
  const balancesAfterWrite = listBalancesAfterWrite(batchDecision);
  const runningBalances = [...balancesAfterWrite];
  for (const [index, operation] of problem.operations.entries()) {
    if (decision.admitted[index] === true || decision.reasons[index] !== undefined) continue;
    if (fitsWithin(problem, runningBalances, operation)) {
      for (const { key, delta } of operation.effects)
        runningBalances[key] = add(runningBalances[key] ?? 0, delta);
      retryable.add(index);
    } else if (fitsWithin(problem, balancesAfterWrite, operation)) retryable.add(index);
  }
  return retryable;
}

export function listBalancesAfterWrite({
  problem,
  decision: { reserved },
}: BatchDecision): readonly Int[] {
  return problem.keys.map(({ initial }, key) =>
    add(
      subtract(initial, getReserved(reserved, "debits", key)),
      getReserved(reserved, "credits", key),
    ),
  );
}

/** Lists the bounds and properties that an operation would break if it were applied alone to these balances. */
export function listBreaches(
  { keys, properties }: AdmissionProblem,
  balances: readonly Int[],
  { effects }: ProblemOperation,
) {
  const getBalanceAfter = (key: number): Int =>
    add(balances[key] ?? 0, effects.find((effect) => effect.key === key)?.delta ?? 0);
  return {
    bounds: effects.flatMap(({ key, delta }) =>
      (keys[key]?.limits ?? [])
        .filter((limit) => breaksLimit(limit, delta, getBalanceAfter(key)))
        .map((limit) => ({
          name: limit.name,
          key: keys[key]?.key ?? "",
          shortfall: subtract(0, getLimitHeadroom(getBalanceAfter(key), limit)),
        })),
    ),
    properties: properties.filter(
      (each) =>
        effects.some(({ key }) => each.keys.includes(key)) &&
        !each.holds(each.keys.map(getBalanceAfter)),
    ),
  };
}

function fitsWithin(
  problem: AdmissionProblem,
  balances: readonly Int[],
  operation: ProblemOperation,
): boolean {
  const { bounds, properties } = listBreaches(problem, balances, operation);
  return bounds.length + properties.length === 0;
}
