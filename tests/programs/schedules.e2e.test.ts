import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import type { InterleavingStep } from "@receipts/formats/solver/interleaving.ts";
import { findConnectionConflict } from "@receipts/formats/solver/open-transactions.ts";
import { parseScenarioDatabase, type ScenarioDatabase } from "@receipts/formats/solver/scenario.ts";
import { afterAll, describe, expect, test } from "vitest";
import { migrationSources } from "../../ledger/migrations/sources.ts";
import { createConnector } from "../../ledger/schedules/connect.ts";
import {
  executeSchedule,
  type ScheduleConnection,
  type ScheduleExecution,
} from "../../ledger/schedules/execute-schedule.ts";
import { openSingleConnection } from "../../ledger/schedules/single-connection.ts";
import { migrate } from "../../ledger/store/migrate.ts";
import { openPostgres } from "../../ledger/store/postgres.ts";
import { listInstallations, startServer } from "../../scripts/servers/postgres.ts";
import { compile } from "../../solver/bosatsu/compile.ts";
import { buildModel } from "../../solver/interleaving/check.ts";
import type { InterleavingModel } from "../../solver/interleaving/program/model.ts";
import { simulate } from "../../solver/interleaving/simulate.ts";
import { includesNightly, nightly } from "../support/nightly.ts";

/**
 * For each demo that has a database schema, executes every interleaving on a real PostgreSQL server. Two or three
 * connections take the same steps as the in-memory model, starting from the same scenario. After each step, the tables
 * must match the model's state.
 */

const [installation] = await listInstallations();
if (installation === undefined) throw new Error("this machine has no PostgreSQL");
const server = await startServer(installation);
const database = await openPostgres(server.url());
const idleConnections: ScheduleConnection[] = [];
afterAll(async () => {
  await Promise.all(idleConnections.map(({ close }) => close()));
  await database.close();
  await server.stop();
});
expect((await migrate(database, migrationSources)).ok).toBe(true);

const demos = new URL("../../content/demos/interleaving/", import.meta.url);

type Demo = {
  readonly model: InterleavingModel;
  readonly database: ScenarioDatabase;
  /** The steps of every complete interleaving. */
  readonly schedules: readonly (readonly InterleavingStep[])[];
};

const demoCache = new Map<string, Demo>();

function getDemo(name: string, scenario: string): Demo {
  const demo = demoCache.get(`${name}/${scenario}`) ?? readDemo(name, scenario);
  demoCache.set(`${name}/${scenario}`, demo);
  return demo;
}

function readDemo(name: string, scenario: string): Demo {
  const read = (file: string): string => readFileSync(new URL(`${name}/${file}`, demos), "utf8");
  const sources = [`${name}.bosatsu`, `${name}.properties.bosatsu`].map((path) => ({
    path,
    text: read(path),
  }));
  const text = read(`${scenario}.json`);
  const statements = parseScenarioDatabase(text);
  if (statements === undefined) throw new Error(`${scenario} has no database`);
  const model = buildModel(compile(sources), sources, text);
  const schedules = [...generateInterleavings(model)].map((interleaving) => {
    const { steps, ended } = simulate(model, interleaving);
    expect(ended).toBe(true);
    return steps;
  });
  return { model, database: statements, schedules };
}

/** Generates every complete interleaving of a small model, by trying each operation that can step next. */
function* generateInterleavings(
  model: InterleavingModel,
  interleaving: readonly number[] = [],
): Generator<readonly number[]> {
  let canContinue = false;
  for (const operation of model.operations.keys()) {
    const extendedInterleaving = [...interleaving, operation];
    if (simulate(model, extendedInterleaving).stopped !== undefined) continue;
    canContinue = true;
    yield* generateInterleavings(model, extendedInterleaving);
  }
  if (!canContinue) yield interleaving;
}

/**
 * Returns a pooled connection, which is reset and returned to the pool when it is closed. Opening a connection takes
 * longer than running most schedules.
 */
async function borrowConnection(): Promise<ScheduleConnection> {
  const connection = idleConnections.pop() ?? (await createConnector(server.url())());
  const close = async () => {
    await connection.run("rollback");
    await connection.run("discard all");
    idleConnections.push(connection);
  };
  return { ...connection, close };
}

let scheduleCount = 0;

function execute(
  { database: statements }: Demo,
  steps: readonly InterleavingStep[],
): Promise<ScheduleExecution> {
  scheduleCount += 1;
  return executeSchedule(borrowConnection, statements, steps, `schedule_${scheduleCount}`);
}

/** Returns every seventh schedule of a large scenario, or all of them in a nightly run. */
function sample(schedules: Demo["schedules"]): Demo["schedules"] {
  const stride = includesNightly || schedules.length < 20 ? 1 : 7;
  return schedules.filter((_, index) => index % stride === 0);
}

const scenarios = [
  ["correction", "in-two", 3],
  ["correction", "in-one", 3],
  ...nightly(["outbox", "by-id", 90]),
  ["outbox", "below-watermark", 90],
  ...nightly(["outbox", "id-before-lock", 56]),
  ["outbox", "lock-before-id", 14],
  ["idempotency", "check-then-act", 6],
  ["idempotency", "unique-key", 6],
] as const;

describe("PostgreSQL matches the model after every step of an interleaving", () => {
  test.each(scenarios)(
    "%s, scenario %s: its %i interleavings match",
    async (name, scenario, count) => {
      const demo = getDemo(name, scenario);
      expect(demo.schedules).toHaveLength(count);
      for (const steps of sample(demo.schedules)) {
        const { difference } = await execute(demo, steps);
        const ids = steps.map(({ operation }) => operation);
        expect({ ids, difference }).toEqual({ ids, difference: undefined });
      }
    },
  );
});

const editStatements = (demo: Demo, from: string, to: string): Demo => {
  const text = JSON.stringify(demo.database);
  expect(text).toContain(from);
  return { ...demo, database: JSON.parse(text.replaceAll(from, to)) };
};

describe("a single connection, as in a browser, matches the model when no transactions overlap", () => {
  const singleConnection = openSingleConnection();
  afterAll(async () => (await singleConnection).close());

  /** For each demo and scenario, the number of interleavings that need only one connection. */
  const singleConnectionCases = [
    ["correction", "in-two", 3],
    // Nothing can read while the single transaction is open.
    ["correction", "in-one", 2],
    ["outbox", "by-id", 12],
    ["outbox", "below-watermark", 12],
    ["outbox", "id-before-lock", 6],
    // A blocked transaction still has to attempt its step, which needs a second connection.
    ["outbox", "lock-before-id", 0],
    ["idempotency", "check-then-act", 6],
    ["idempotency", "unique-key", 6],
  ] as const;

  test.each(singleConnectionCases)(
    "%s, scenario %s: all %i interleavings without overlapping transactions match",
    async (name, scenario, count) => {
      const { schedules: allSchedules, database: statements } = getDemo(name, scenario);
      const schedules = allSchedules.filter(
        (steps) => findConnectionConflict(steps, statements) === undefined,
      );
      expect(schedules).toHaveLength(count);
      const { execute } = await singleConnection;
      for (const steps of schedules) {
        const { states, difference } = await execute(statements, steps);
        const ids = steps.map(({ operation }) => operation);
        expect({ ids, difference }).toEqual({ ids, difference: undefined });
        // The state cannot be read during an open transaction, but all transactions have ended by the last step.
        expect(states).toHaveLength(steps.length);
        expect(states.at(-1)).toBeDefined();
      }
    },
  );

  test("rejects a schedule with two overlapping transactions", async () => {
    const { model, database: statements } = getDemo("outbox", "by-id");
    const { execute } = await singleConnection;
    await expect(async () => execute(statements, simulate(model, [0, 1]).steps)).rejects.toThrow(
      "step 2 of the schedule needs a second connection",
    );
  });

  test("reports a difference from the model, and leaves no state for the next schedule", async () => {
    const demo = getDemo("idempotency", "unique-key");
    const { execute } = await singleConnection;
    const { steps } = simulate(demo.model, [0, 1, 0, 1]);
    const withoutUniqueKey = editStatements(
      editStatements(demo, " unique)", ")"),
      " on conflict (key) do nothing",
      "",
    );
    expect(await execute(withoutUniqueKey.database, steps)).toMatchObject({
      difference: 'step 4, two: payments should be ["k1"], but is ["k1","k1"]',
    });
    const outbox = getDemo("outbox", "by-id");
    const serial = simulate(outbox.model, [0, 0, 1, 1, 2, 2]).steps;
    const failing = editStatements(outbox, "insert into events", "insert into nothing");
    expect((await execute(failing.database, serial)).difference).toMatch(
      /^step 1, first: failed: relation "nothing" does not exist/,
    );
    expect(await execute(demo.database, steps)).toMatchObject({ difference: undefined });
  });
});

describe("a difference between the server and the model is reported", () => {
  const listDifferences = async (demo: Demo): Promise<readonly string[]> => {
    const messages = new Set<string>();
    for (const steps of demo.schedules) {
      const { difference } = await execute(demo, steps);
      if (difference !== undefined) messages.add(difference.replace(/^step \d+, /, ""));
    }
    return [...messages].sort();
  };
  test("without the advisory lock, no transaction blocks", async () => {
    const demo = getDemo("outbox", "lock-before-id");
    const unlocked = editStatements(
      demo,
      "select lock_group('00000000-0000-4000-8000-000000000001')",
      "select 1",
    );
    expect(await listDifferences(unlocked)).toEqual([
      "correction: expense should have blocked, but continued",
      "expense: correction should have blocked, but continued",
      "relay: correction should have blocked, but continued",
      "relay: expense should have blocked, but continued",
    ]);
  });

  test("without the unique key, the payment is made twice", async () => {
    const demo = editStatements(getDemo("idempotency", "unique-key"), " unique)", ")");
    const unguarded = editStatements(demo, " on conflict (key) do nothing", "");
    expect(await listDifferences(unguarded)).toEqual([
      'one: payments should be ["k1"], but is ["k1","k1"]',
      'two: payments should be ["k1"], but is ["k1","k1"]',
    ]);
  });

  test("without the watermark, an event is skipped", async () => {
    const demo = getDemo("outbox", "below-watermark");
    const withoutWatermark = editStatements(
      demo,
      "xid < pg_snapshot_xmin(pg_current_snapshot())",
      "true",
    );
    // `first` takes its id and stays open, `second` commits, and then the relay reads.
    const { steps } = simulate(demo.model, [0, 1, 1, 2]);
    expect(await execute(withoutWatermark, steps)).toMatchObject({
      difference: 'step 4, relay: delivered should be [], but is ["second"]',
    });
  });

  test("with a correction split over two transactions, the amount owed is briefly zero", async () => {
    const demo = getDemo("correction", "in-one");
    const withoutBegin = editStatements(demo, '"begin",', "");
    expect(await listDifferences(editStatements(withoutBegin, ',"commit"', ""))).toEqual([
      'amendment: owed should be "3000", but is "0"',
    ]);
  });
});

describe("evenly execute-schedules", () => {
  const directory = mkdtempSync(join(tmpdir(), "schedules-"));
  afterAll(() => rmSync(directory, { recursive: true }));
  const resolvePath = (path: string): string => fileURLToPath(new URL(path, import.meta.url));
  const run = (main: string, args: readonly string[], environment: Record<string, string> = {}) =>
    spawnSync(process.execPath, [resolvePath(main), ...args], {
      cwd: fileURLToPath(new URL("outbox/", demos)),
      encoding: "utf8",
      env: { NODE_COMPILE_CACHE: process.env["NODE_COMPILE_CACHE"], ...environment },
    });
  const model = join(directory, "model.json");
  const [, host = ""] = /host=(.*)$/.exec(server.url()) ?? [];

  test("executes the schedules found by yichus, on the server given by the PG* environment variables", () => {
    const sources = ["outbox.bosatsu", "outbox.properties.bosatsu"];
    const scenario = ["--scenario", "by-id.json"];
    expect(
      run("../../solver/main.ts", ["interleave", ...sources, ...scenario, "--result", model])
        .status,
    ).toBe(1);
    const args = ["execute-schedules", ...scenario, "--model", model];
    const environment = { PGHOST: host, PGUSER: "postgres", PGDATABASE: "postgres" };
    const { status, stdout, stderr } = run("../../ledger/main.ts", args, environment);
    expect({ status, stderr }).toEqual({ status: 0, stderr: "" });
    expect(stdout).toBe(
      [
        'same     breaks "no event is skipped" on the server as in the model: first, second, second, relay, relay, first\n',
        'same     reaches "both events are delivered" on the server as in the model: first, first, second, second, relay\n',
      ].join(""),
    );
  });

  test("exits with code 2 for a model of another scenario or an unreachable server", () => {
    const other = run("../../ledger/main.ts", [
      "execute-schedules",
      "--scenario",
      "below-watermark.json",
      "--model",
      model,
    ]);
    expect(other.status).toBe(2);
    expect(other.stderr).toContain("was not generated from below-watermark.json");
    const args = ["execute-schedules", "--scenario", "by-id.json", "--model", model];
    const noServer = run("../../ledger/main.ts", args, { PGHOST: directory, PGUSER: "postgres" });
    expect(noServer.status).toBe(2);
    expect(noServer.stderr).toContain("cannot reach the database");
  });
});
