import pg from "pg";
import { expect, test } from "vitest";
import { selectFastestPool, tryPools } from "./fastest-pool.ts";

const createTrial = (perSecond: number) => ({ perSecond, p99Ms: 1 });

test("the baseline is the pool with the highest median, also in a round that another pool wins", () => {
  const rounds = [
    [100, 300, 900],
    [100, 310, 200],
    [100, 290, 200],
  ].map((rates) => new Map(rates.map((rate, index) => [4 ** index, createTrial(rate)])));
  expect(selectFastestPool(rounds)).toEqual({
    connections: 4,
    trials: [300, 310, 290].map(createTrial),
  });
});

test.for([
  [1, [1]],
  [16, [1, 4, 16]],
] as const)(
  "with %i in flight, the pools of %j connections are tried",
  async ([inFlight, sizes]) => {
    const pools = [1, 4, 16].map((max) => new pg.Pool({ max }));
    const trials = await tryPools(pools, inFlight, async (pool) => createTrial(pool.options.max));
    expect([...trials]).toEqual(sizes.map((size) => [size, createTrial(size)]));
  },
);
