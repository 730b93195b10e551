import { execFileSync, spawnSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import path from "node:path";
import { findInstallation } from "@receipts/postgres/installations.ts";
import type pg from "pg";
import { bundlePrograms } from "../../scripts/programs/bundle-cache.ts";
import { startServer } from "../../solver/race/database/start-server.ts";
import { raceCalls } from "../../solver/race/front-ends/functions/race-calls.ts";
import type { RaceOptions } from "../../solver/race/front-ends/functions/types.ts";
import {
  type BenchmarkDefinition,
  type Measurements,
  MissingRequirementError,
  pairSamples,
  type Sample,
} from "../harness/definition.ts";
import { timeAlternatingWallClock } from "../harness/timing.ts";

const createTablesSql = (count: number) =>
  Array.from(
    { length: count },
    (_, index) => `create table t${index} (id serial primary key, name text, n int default 0);
      insert into t${index} (name) values ('x');`,
  ).join("");

/**
 * Returns the options for a race between two calls that each read a counter, send `extraStatements` other statements,
 * and then write the counter.
 */
function createCounterRace(
  extraStatements: number,
  toNewValueSql: (readValue: number) => string,
): Omit<RaceOptions, "schema"> {
  const createCounterCall = (name: string) => async (pool: pg.Pool) => {
    const db = await pool.connect();
    await db.query("begin");
    const { rows } = await db.query("select n from t0 where id = 1");
    for (let index = 1; index <= extraStatements; index += 1) {
      const selectSql = `select name from t${index} where id = 1`;
      await db.query(
        index % 3 === 0 ? `insert into t${index} (name) values ('${name}')` : selectSql,
      );
    }
    await db.query(`update t0 set n = ${toNewValueSql(rows[0].n)} where id = 1`);
    await db.query("commit");
    db.release();
  };
  return {
    calls: { ana: createCounterCall("ana"), ben: createCounterCall("ben") },
    rule: async (db) => (await db.query("select n from t0")).rows[0].n === 2,
  };
}

/**
 * Measures how the cost of `expectNoRace` grows with the length of the calls and with the number of tables. A run
 * executes one interleaving, and each figure's `reference` is its baseline.
 */
export const raceSizeBenchmark: BenchmarkDefinition = {
  name: "race-size",
  slow: true,
  roundsMax: 5,
  figures: [
    {
      id: "interleaving/race-ten",
      title: {
        en: "runs to decide two correct calls of 10 statements",
        ja: "10 文の正しい呼び出し2つを判定するまでの実行回数",
      },
      unit: "runs",
      better: "less",
      reference: { en: "their interleavings", ja: "インターリービングの総数" },
      target: { of: "value", limit: 150 },
    },
    {
      id: "interleaving/race-ten-lost",
      title: {
        en: "runs to find a lost update in two such calls",
        ja: "同じ呼び出しでロストアップデートを見つけるまでの実行回数",
      },
      unit: "runs",
      better: "less",
      reference: { en: "runs to count all failures", ja: "すべての失敗を数えるまでの実行回数" },
      target: { of: "value", limit: 20 },
    },
    {
      id: "interleaving/race-tables",
      title: {
        en: "one run among 100 untouched tables",
        ja: "使わないテーブル 100 個がある場合の 1 回の実行",
      },
      unit: "ms",
      better: "less",
      reference: { en: "the same among 2", ja: "2 個の場合" },
      target: { of: "ratio", limit: 1.5 },
    },
  ],
  async measure(rounds): Promise<Measurements> {
    if (findInstallation() === undefined) throw new MissingRequirementError("no-server");
    const { directory, stop } = await startServer();
    try {
      const raceTenStatements = (
        toNewValueSql: (readValue: number) => string,
        stopsAtFirst = false,
      ) =>
        raceCalls(directory, {
          schema: createTablesSql(10),
          ...createCounterRace(8, toNewValueSql),
          first: stopsAtFirst,
        });
      const staleIncrement = (readValue: number) => String(readValue + 1);
      const correctResult = await raceTenStatements(() => "n + 1");
      const [firstFailure, allFailures] = [
        await raceTenStatements(staleIncrement, true),
        await raceTenStatements(staleIncrement),
      ];
      const samples = await compareRunTimes(directory, [101, 3].map(createTablesSql), rounds);
      return {
        figures: {
          "interleaving/race-ten": pairSamples(
            [correctResult.runs],
            // `orders` is the total number of interleavings.
            [Number(correctResult.race.levels[0]?.orders)],
          ),
          "interleaving/race-ten-lost": pairSamples([firstFailure.runs], [allFailures.runs]),
          "interleaving/race-tables": samples,
        },
      };
    } finally {
      await stop();
    }
  },
};

/** Measures what a run costs beside a large table that no call touches, and that references a table which they write. */
export const referenceDataBenchmark: BenchmarkDefinition = {
  name: "race-reference-data",
  slow: true,
  roundsMax: 5,
  figures: [
    {
      id: "interleaving/race-reference-data",
      title: {
        en: "one run beside an untouched table of 8,500 rows",
        ja: "使わない 8,500 行のテーブルがある場合の 1 回の実行",
      },
      unit: "ms",
      better: "less",
      reference: { en: "the same with 10 rows", ja: "10 行の場合" },
      target: { of: "ratio", limit: 1.5 },
    },
  ],
  async measure(rounds): Promise<Measurements> {
    if (findInstallation() === undefined) throw new MissingRequirementError("no-server");
    const { directory, stop } = await startServer();
    const createSchema = (rowCount: number) => `${createTablesSql(1)}
      create table places (id int primary key, owner int references t0, body text);
      insert into places select g, 1, repeat(md5(g::text), 25) from generate_series(1, ${rowCount}) g`;
    try {
      const samples = await compareRunTimes(directory, [8500, 10].map(createSchema), rounds);
      return { figures: { "interleaving/race-reference-data": samples } };
    } finally {
      await stop();
    }
  },
};

async function compareRunTimes(
  directory: string,
  [schema = "", referenceSchema = ""]: readonly string[],
  rounds: number,
): Promise<Sample[]> {
  const samples: Sample[] = [];
  for (let round = 0; round < rounds; round += 1) {
    samples.push({
      value: await measureRunTime(directory, schema),
      reference: await measureRunTime(directory, referenceSchema),
    });
  }
  return samples;
}

/** Returns the median time in milliseconds from the start of one run to the start of the next. */
async function measureRunTime(directory: string, schema: string): Promise<number> {
  const startTimes: number[] = [];
  await raceCalls(directory, {
    schema,
    ...createCounterRace(0, () => "n + 1"),
    before: () => startTimes.push(performance.now()),
  });
  const times = startTimes.slice(1).map((start, index) => start - (startTimes[index] ?? 0));
  return times.sort((left, right) => left - right)[times.length >> 1] ?? 0;
}

/**
 * Measures the bundled `yichus race` command from its start to its exit, with its own server. An untimed command first
 * fills the caches, as a user's first one does. The baseline is PostgreSQL's `isolationtester` on a running server.
 */
export const isolationTesterBenchmark: BenchmarkDefinition = {
  name: "isolationtester",
  slow: true,
  roundsMax: 3,
  figures: [
    {
      id: "interleaving/race-doctors",
      title: {
        en: "`yichus race` on 1,680 interleavings, with the start of its server",
        ja: "1,680 通りのインターリービングの `yichus race`（サーバーの起動を含む）",
      },
      unit: "ms",
      better: "less",
      reference: { en: "PostgreSQL's `isolationtester`", ja: "PostgreSQL の `isolationtester`" },
      target: { of: "ratio", limit: 0.2 },
    },
  ],
  async measure(rounds): Promise<Measurements> {
    const installation = findInstallation();
    if (installation === undefined) throw new MissingRequirementError("no-server");
    const testerPath = ["lib/pgxs", "lib/postgresql/pgxs"]
      .map((pgxs) =>
        path.join(installation.postgres, "../..", pgxs, "src/test/isolation/isolationtester"),
      )
      .find(existsSync);
    if (testerPath === undefined) throw new MissingRequirementError("no-isolationtester");
    const bundle = (await bundlePrograms(["yichus"])).get("yichus") ?? "";
    const getFixturePath = (extension: string) =>
      path.join(import.meta.dirname, `doctors3.${extension}`);
    const server = await startServer(installation);
    const runYichus = () => {
      const { stdout } = spawnSync(process.execPath, [bundle, "race", getFixturePath("sql")], {
        encoding: "utf8",
      });
      if (!stdout.includes("BROKEN in 1260 of 1680"))
        throw new Error(`yichus race printed: ${stdout}`);
    };
    const runIsolationTester = () =>
      execFileSync(
        testerPath,
        [`host='${server.directory}' port=5432 user=postgres dbname=postgres`],
        {
          input: readFileSync(getFixturePath("spec")),
          stdio: ["pipe", "ignore", "ignore"],
          env: {},
        },
      );
    try {
      runYichus();
      const [yichusTimes, testerTimes] = await timeAlternatingWallClock(
        [runYichus, runIsolationTester],
        rounds,
      );
      return { figures: { "interleaving/race-doctors": pairSamples(yichusTimes, testerTimes) } };
    } finally {
      await server.stop();
    }
  },
};
