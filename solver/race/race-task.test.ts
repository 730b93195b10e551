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
import { connect } from "./run/session.ts";

/** The real program as a process, with a folder for temporary files of its own. */

const main = fileURLToPath(new URL("../main.ts", import.meta.url));
const demos = fileURLToPath(new URL("../../content/demos/race/", import.meta.url));
const folder = mkdtempSync(join(tmpdir(), "race-"));
afterAll(() => rmSync(folder, { recursive: true }));
copyFileSync(join(demos, "last-ticket.sql"), join(folder, "last-ticket.sql"));

const options = { cwd: folder, encoding: "utf8" } as const;
const race = (...args: readonly string[]) => {
  const { status, stdout, stderr } = spawnSync(process.execPath, [main, "race", ...args], options);
  return { status, stdout, stderr };
};

test("a rule that is broken: exit 1, the counts and the clearest order; the same counts later: exit 0", () => {
  const broken = race("last-ticket.sql", "--result", "race.json");
  expect(broken).toMatchObject({ status: 1, stderr: "" });
  expect(broken.stdout).toContain("read committed   BROKEN in 22 of 24 interleavings");
  expect(broken.stdout).toContain("   → stock 1\n2");
  expect(race("last-ticket.sql", "--expect", "race.json")).toMatchObject({ status: 0, stderr: "" });
});

test("--strict exits with code 1 for a serialization failure, although the rule holds", () => {
  const { status, stdout } = race("last-ticket.sql", "--level", "repeatable-read", "--strict");
  expect(status).toBe(1);
  expect(stdout).toContain("the rule holds in all 24 interleavings; 22 need a retry");
});

test("a file that is no race: exit 2, its line, and no result", () => {
  writeFileSync(join(folder, "race.sql"), "select 1;");
  const { status, stdout, stderr } = race("race.sql", "--result", "none.json");
  expect({ status, stdout }).toEqual({ status: 2, stdout: "" });
  expect(stderr).toContain("race.sql:1: expected -- setup or -- transaction NAME");
  expect(existsSync(join(folder, "none.json"))).toBe(false);
});

const hasCluster = (temporary: string) => globSync("*/data", { cwd: temporary }).length > 0;

/** Returns whether a transaction of the race is in `pg_sleep`. Rejects while the server is starting. */
async function isSleeping(temporary: string): Promise<boolean> {
  const [socket] = globSync("*/.s.PGSQL.*", { cwd: temporary });
  if (socket === undefined) return false;
  const client = await connect({ host: dirname(join(temporary, socket)), database: "postgres" });
  try {
    const { rowCount } = await client.query(
      "select from pg_stat_activity where wait_event = 'PgSleep'",
    );
    return rowCount === 1;
  } finally {
    await client.end();
  }
}

/** A signal, and the condition at which it is sent. */
const stops = [
  ["SIGINT", "while the cluster is made", hasCluster],
  ["SIGTERM", "while the race runs", isSleeping],
  ["SIGKILL", "while the race runs", isSleeping],
] as const;

test.concurrent.for(stops)(
  "%s %s leaves no server behind",
  async ([signal, , isReady], { expect }) => {
    const temporary = mkdtempSync(join(tmpdir(), "race-"));
    // Under root the server runs as another user, who needs the rights that /tmp gives.
    chmodSync(temporary, 0o1777);
    // One waits for a lock, and is held, while the other one sleeps.
    writeFileSync(
      join(folder, `${signal}.sql`),
      `-- setup
    create table t (n int); insert into t values (1);
    -- transaction a
    begin; update t set n = 2; select pg_sleep(1000); commit;
    -- transaction b
    update t set n = 3;`,
    );
    const child = spawn(process.execPath, [main, "race", `${signal}.sql`], {
      cwd: folder,
      env: { ...process.env, TMPDIR: temporary },
      stdio: "ignore",
    });
    const ended = once(child, "exit");
    const isThere = () => readdirSync(temporary).length > 0;
    await expect.poll(() => isReady(temporary)).toBe(true);
    expect(child.exitCode, "the race still runs").toBeNull();
    child.kill(signal);
    await ended;
    // A server kills those of its processes that are held after some seconds.
    await expect.poll(isThere).toBe(false);
    rmSync(temporary, { recursive: true });
  },
);
