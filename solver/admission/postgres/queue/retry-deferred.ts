import { add, type Int, subtract } from "../../../bosatsu/evaluate/int.ts";
import { breaksLimit, getReserved } from "../../decide/escrow.ts";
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

function fitsWithin(
  { keys, properties }: AdmissionProblem,
  balances: readonly Int[],
  { effects }: ProblemOperation,
): boolean {
  const getBalanceAfter = (key: number): Int =>
    add(balances[key] ?? 0, effects.find((effect) => effect.key === key)?.delta ?? 0);
  return effects.every(
    ({ key, delta }) =>
      keys[key]?.limits.every((limit) => !breaksLimit(limit, delta, getBalanceAfter(key))) &&
      properties.every(
        (each) => !each.keys.includes(key) || each.holds(each.keys.map(getBalanceAfter)),
      ),
  );
}
