import type pg from "pg";
import { median } from "../harness/statistics.ts";
import type { Trial } from "./postgres-trial.ts";

/** A trial of the baseline for each size of its connection pool. */
export type TrialsByPool = ReadonlyMap<number, Trial>;

/** Runs a trial on each pool that has at most `inFlight` connections. */
export async function tryPools(
  pools: readonly pg.Pool[],
  inFlight: number,
  run: (pool: pg.Pool) => Promise<Trial>,
): Promise<TrialsByPool> {
  const trials = new Map<number, Trial>();
  for (const pool of pools)
    if (pool.options.max <= inFlight) trials.set(pool.options.max, await run(pool));
  return trials;
}

/** Returns the pool size with the highest median throughput, and its trial in each round. */
export function selectFastestPool(rounds: readonly TrialsByPool[]): {
  readonly connections: number;
  readonly trials: readonly Trial[];
} {
  const getRate = (trials: readonly Trial[]) => median(trials.map(({ perSecond }) => perSecond));
  return [...(rounds[0]?.keys() ?? [])]
    .map((connections) => ({
      connections,
      trials: rounds.flatMap((round) => round.get(connections) ?? []),
    }))
    .reduce((best, each) => (getRate(each.trials) > getRate(best.trials) ? each : best));
}
