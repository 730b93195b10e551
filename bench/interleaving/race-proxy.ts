import { findInstallation } from "@receipts/postgres/installations.ts";
import type pg from "pg";
import { startServer } from "../../solver/race/database/start-server.ts";
import { raceCalls } from "../../solver/race/front-ends/functions/race-calls.ts";
import { openRaceDatabase } from "../../solver/race/front-ends/functions/race-database.ts";
import type { RaceOptions } from "../../solver/race/front-ends/functions/types.ts";
import {
  type BenchmarkDefinition,
  type Measurements,
  MissingRequirementError,
  pairSamples,
  type Sample,
} from "../harness/definition.ts";

const range = (count: number) => [...Array(count).keys()];

/**
 * Returns the options for a race between two concurrent checkouts, each of which is one transaction. A checkout runs
 * `lookupCount` extra reads and `logCount` extra inserts before the sale, and as many again after it.
 */
function createCheckoutRace(lookupCount: number, logCount: number): RaceOptions {
  const createCheckoutCall = (buyer: string) => async (pool: pg.Pool) => {
    const db = await pool.connect();
    const runExtraStatements = async (firstLogIndex: number) => {
      for (const index of range(lookupCount)) {
        await db.query(`select name from lookup${index} order by id limit 1`);
        if (index < logCount)
          await db.query(`insert into log${firstLogIndex + index} (name) values ($1)`, [buyer]);
      }
    };
    await db.query("begin");
    await runExtraStatements(0);
    const { rows } = await db.query("select stock from products where id = 1");
    if (rows[0].stock > 0) {
      await db.query("update products set stock = $1 where id = 1", [rows[0].stock - 1]);
      await db.query("insert into orders (product, buyer) values (1, $1)", [buyer]);
    }
    await runExtraStatements(logCount);
    await db.query("commit");
    db.release();
  };
  const tableNames = [
    ...range(lookupCount).map((index) => `lookup${index}`),
    ...range(2 * logCount).map((index) => `log${index}`),
  ];
  return {
    schema: `create table products (id int primary key, stock int); insert into products values (1, 1);
      create table orders (id serial primary key, product int references products initially deferred, buyer text);
      ${tableNames.map((name) => `create table ${name} (id serial primary key, name text);`).join("")}`,
    calls: { ana: createCheckoutCall("ana"), ben: createCheckoutCall("ben") },
    rule: async (db) => (await db.query("select from orders")).rows.length <= 1,
  };
}

/**
 * The number of serial warm-up runs at the start of a race that goes through the proxy. These runs wait for the
 * connection to go idle after each statement.
 */
const warmUpRuns = 3;

/** A race consists of only a few runs, each lasting a few milliseconds, so many rounds are needed for a stable ratio. */
const minRounds = 45;

/**
 * Measures race checks whose statements go through the PostgreSQL wire-protocol proxy. A run executes one
 * interleaving, and each figure's `reference` is its baseline.
 */
export const raceProxyBenchmark: BenchmarkDefinition = {
  name: "race-proxy",
  slow: true,
  roundsMax: minRounds,
  figures: [
    {
      id: "interleaving/race-proxy",
      title: {
        en: "one run of the last ticket with a `pg` pool, through the proxy",
        ja: "`pg` のプールからプロキシ経由で「最後のチケット」を 1 回実行",
      },
      unit: "ms",
      better: "less",
      reference: { en: "the pool of `expectNoRace`", ja: "`expectNoRace` のプール" },
      target: { of: "ratio", limit: 1.2 },
    },
    {
      id: "interleaving/race-proxy-long",
      title: {
        en: "runs to find a double sale in two calls of 26 statements, with the warm-up",
        ja: "26 文の呼び出し2つで二重販売を見つけるまでの実行回数（ウォームアップを含む）",
      },
      unit: "runs",
      better: "less",
      reference: { en: "runs to count all failures", ja: "すべての失敗を数えるまでの実行回数" },
      target: { of: "value", limit: 20 },
    },
  ],
  async measure(rounds): Promise<Measurements> {
    if (findInstallation() === undefined) throw new MissingRequirementError("no-server");
    const { directory, stop } = await startServer();
    try {
      const database = await openRaceDatabase(directory);
      const ticketRace = createCheckoutRace(0, 0);
      const samples: Sample[] = [];
      // The first round warms up the JIT compiler and is discarded.
      for (let round = 0; round <= Math.max(rounds, minRounds); round += 1) {
        const value = await measureRunTime(directory, { ...ticketRace, database }, warmUpRuns);
        const reference = await measureRunTime(directory, ticketRace, 0);
        if (round > 0) samples.push({ value, reference });
      }
      const countRuns = async (stopsAtFirst: boolean) => {
        const { race, runs } = await raceCalls(directory, {
          ...createCheckoutRace(8, 3),
          database,
          first: stopsAtFirst,
        });
        if (race.levels[0]?.outcomes[0]?.broken.length !== 1)
          throw new Error("the double sale was not found");
        return runs + warmUpRuns;
      };
      const longRaceSamples = pairSamples([await countRuns(true)], [await countRuns(false)]);
      return {
        figures: {
          "interleaving/race-proxy": samples,
          "interleaving/race-proxy-long": longRaceSamples,
        },
      };
    } finally {
      await stop();
    }
  },
};

/**
 * Returns the mean time in milliseconds from the start of one run to the start of the next, ignoring the first
 * `skippedRuns` runs.
 */
async function measureRunTime(
  directory: string,
  options: RaceOptions,
  skippedRuns: number,
): Promise<number> {
  const startTimes: number[] = [];
  const { race } = await raceCalls(directory, {
    ...options,
    before: () => startTimes.push(performance.now()),
  });
  const { broken: failingCount, orders: interleavingCount } = race.levels[0] ?? {};
  if (failingCount !== "22" || interleavingCount !== "24")
    throw new Error(`found ${failingCount} of ${interleavingCount}`);
  return (
    ((startTimes.at(-1) ?? 0) - (startTimes[skippedRuns] ?? 0)) /
    (startTimes.length - 1 - skippedRuns)
  );
}
