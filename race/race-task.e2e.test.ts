import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import {
  chmodSync,
  copyFileSync,
  existsSync,
  globSync,
  mkdtempSync,
  readdirSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll, expect, test } from "vitest";
import { shellProgram } from "../solver/shell-commands.ts";
import { nightly } from "../tests/support/nightly.ts";
import { runInProcess } from "../tests/support/run-in-process.ts";
import { connect } from "./database/session.ts";

/** These tests run the real program in its own temporary directory. */

const mainPath = fileURLToPath(new URL("../solver/main.ts", import.meta.url));
const demosDirectory = fileURLToPath(new URL("../content/demos/race/", import.meta.url));
const directory = mkdtempSync(join(tmpdir(), "race-"));
afterAll(() => rmSync(directory, { recursive: true }));
copyFileSync(join(demosDirectory, "last-ticket.sql"), join(directory, "last-ticket.sql"));

const options = { cwd: directory, encoding: "utf8" } as const;
const runRaceCommand = (...args: readonly string[]) => {
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    [mainPath, "race", ...args],
    options,
  );
  return { status, stdout, stderr };
};

test("a broken rule makes the command print the simplest failing interleaving and exit with 1, or exit with 0 if --expect names a result with the same counts", () => {
  const broken = runRaceCommand("last-ticket.sql", "--result", "race.json");
  expect(broken).toMatchObject({ status: 1, stderr: "" });
  expect(broken.stdout).toContain("read committed   BROKEN in 22 of 24 interleavings");
  expect(broken.stdout).toContain("   → stock 1\n2");
  expect(runRaceCommand("last-ticket.sql", "--expect", "race.json")).toMatchObject({
    status: 0,
    stderr: "",
  });
});

test("--expect exits with 1 when the results match because neither race was decided", async () => {
  const race = (...flags: readonly string[]) =>
    runInProcess(shellProgram, {}, ["race", "last-ticket.sql", "--runs", "1", ...flags], directory);
  await race("--result", "undecided.json");
  expect(await race("--expect", "undecided.json")).toMatchObject({
    status: 1,
    stderr: expect.stringContaining("the race is not decided"),
  });
});

test("--strict exits with code 1 for a serialization failure, although the rule holds", () => {
  const { status, stdout } = runRaceCommand(
    "last-ticket.sql",
    "--level",
    "repeatable-read",
    "--strict",
  );
  expect(status).toBe(1);
  expect(stdout).toContain("the rule holds in all 24 interleavings; 22 need a retry");
});

test("an invalid race file exits with 2, reports the line, and writes no result", () => {
  writeFileSync(join(directory, "race.sql"), "select 1;");
  const { status, stdout, stderr } = runRaceCommand("race.sql", "--result", "none.json");
  expect({ status, stdout }).toEqual({ status: 2, stdout: "" });
  expect(stderr).toContain("race.sql:1: expected -- setup or -- transaction NAME");
  expect(existsSync(join(directory, "none.json"))).toBe(false);
});

const hasDataDirectory = (temporaryDirectory: string) =>
  globSync("*/data", { cwd: temporaryDirectory }).length > 0;

/** Returns whether a transaction of the race is in `pg_sleep`. Rejects while the server is starting. */
async function isSleeping(temporaryDirectory: string): Promise<boolean> {
  const [socket] = globSync("*/.s.PGSQL.*", { cwd: temporaryDirectory });
  if (socket === undefined) return false;
  const client = await connect({
    host: dirname(join(temporaryDirectory, socket)),
    database: "postgres",
  });
  try {
    const { rowCount } = await client.query(
      "select from pg_stat_activity where wait_event = 'PgSleep'",
    );
    return rowCount === 1;
  } finally {
    await client.end();
  }
}

/** No cache can be created here, so the race runs initdb. */
const withoutCache = { XDG_CACHE_HOME: "/dev/null" };

/** Each case has a signal, a description of when it is sent, and a function that detects that moment. */
const signalCases = [
  ["SIGINT", "while initdb creates the data directory", hasDataDirectory],
  ...nightly(["SIGTERM", "while the race runs", isSleeping]),
  ["SIGKILL", "while the race runs", isSleeping],
] as const;

test.concurrent.for(signalCases)(
  "sending %s %s leaves no PostgreSQL server behind",
  async ([signal, , isReady], { expect }) => {
    const temporaryDirectory = mkdtempSync(join(tmpdir(), "race-"));
    // When the tests run as root, the server runs as another user, who needs the same permissions here as in /tmp.
    chmodSync(temporaryDirectory, 0o1777);
    // One transaction waits for a lock and is paused, while the other sleeps.
    writeFileSync(
      join(directory, `${signal}.sql`),
      `-- setup
    create table t (n int); insert into t values (1);
    -- transaction a
    begin; update t set n = 2; select pg_sleep(1000); commit;
    -- transaction b
    update t set n = 3;`,
    );
    const child = spawn(process.execPath, [mainPath, "race", `${signal}.sql`], {
      cwd: directory,
      env: {
        ...process.env,
        TMPDIR: temporaryDirectory,
        ...(isReady === hasDataDirectory && withoutCache),
      },
      stdio: "ignore",
    });
    const exited = once(child, "exit");
    const hasTemporaryFiles = () => readdirSync(temporaryDirectory).length > 0;
    await expect.poll(() => isReady(temporaryDirectory)).toBe(true);
    expect(child.exitCode, "the race still runs").toBeNull();
    child.kill(signal);
    await exited;
    // The server kills its paused processes after a few seconds.
    await expect.poll(hasTemporaryFiles).toBe(false);
    rmSync(temporaryDirectory, { recursive: true });
  },
);
