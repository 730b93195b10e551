import { randomBytes } from "node:crypto";
import { createRequire } from "node:module";
import path from "node:path";
import { pathToFileURL } from "node:url";
import pg, { type Pool } from "pg";
import { expect, onTestFinished, test, vi } from "vitest";
import { installedPackages } from "./installed-packages.ts";

const installed = installedPackages("yichus");

type RaceOptions = Parameters<typeof import("yichus/race").expectNoRace>[0];
type Call = (pool: Pool, name: string) => Promise<unknown>;
type Verdict = "passes" | "warns" | "fails";

function importInstalled(): Promise<typeof import("yichus/race")> {
  const { resolve } = createRequire(path.join(installed.directoryOf("yichus"), "package.json"));
  return import(pathToFileURL(resolve("yichus/race")).href);
}

/** Races a call against itself. */
async function judge(schema: string, call: Call, options?: Partial<RaceOptions>): Promise<Verdict> {
  const { expectNoRace } = await importInstalled();
  const warn = vi.spyOn(console, "warn").mockImplementation(() => undefined);
  onTestFinished(() => warn.mockRestore());
  const calls: RaceOptions["calls"] = {
    ana: (pool) => call(pool, "ana"),
    ben: (pool) => call(pool, "ben"),
  };
  try {
    const { notes } = await expectNoRace({ schema, calls, first: true, ...options });
    return notes === undefined ? "passes" : "warns";
  } catch (error) {
    // Only a failed interleaving has a schedule.
    if (/replay: "rc/.test(String(error))) return "fails";
    throw error;
  }
}

function give(answer: unknown): unknown {
  if (answer instanceof Error) throw answer;
  return answer;
}

class ConflictError extends Error {}

const conflictError = new ConflictError("someone was faster");
const ok = { ok: true };

const wallets = "create table wallets (cents int); insert into wallets values (0)";
const rule = () => true;

test.for<[string, Verdict, lost: unknown, Partial<RaceOptions>?]>([
  ["answers as the winner does", "fails", ok],
  ["throws an unlisted error", "fails", conflictError, { expectedErrors: ["stale"] }],
  [
    "throws a listed class",
    "passes",
    conflictError,
    { expectedErrors: [ConflictError], strict: true },
  ],
  ["throws under a rule", "fails", conflictError, { rule }],
  [
    "throws a listed message under a rule",
    "passes",
    conflictError,
    { rule, expectedErrors: [/faster$/] },
  ],
])(
  "as in release 0.9.0, a race whose compare-and-set loser %s %s",
  async ([, verdict, lost, options]) => {
    const topUp: Call = async (pool) => {
      const { cents } = (await pool.query("table wallets")).rows[0];
      const save = "update wallets set cents = $1 where cents = $2";
      return (await pool.query(save, [cents + 10, cents])).rowCount ? ok : give(lost);
    };
    expect(await judge(wallets, topUp, options)).toBe(verdict);
  },
);

const users = `create table users (id text primary key, email text unique, position serial);
  create table jobs (name text, subject text)`;

const createCuid = () =>
  `c${[...randomBytes(24)].map((byte) => (byte % 36).toString(36)).join("")}`;

test("as in release 0.9.0, an upsert with a random text key passes without a note", async () => {
  const signUp: Call = async (pool, name) => {
    const upsert = `insert into users values ($1, 'kim@example.test')
      on conflict (email) do update set email = excluded.email returning id`;
    const { id } = (await pool.query(upsert, [createCuid()])).rows[0];
    await pool.query("insert into jobs values ($1, $2)", [name, id]);
    return id;
  };
  expect(await judge(users, signUp)).toBe("passes");
});

test("as in release 0.9.0, a reference to the other call's random text key fails", async () => {
  const signUp: Call = async (pool, name) => {
    await pool.query("insert into users values ($1, $2)", [createCuid(), name]);
    const addJob = "insert into jobs select $1, id from users order by position desc limit 1";
    await pool.query(addJob, [name]);
    return "queued";
  };
  expect(await judge(users, signUp)).toBe("fails");
});

test("as in release 0.9.0, a schema may create a client's extension again through a tool that rewords errors", async () => {
  const { expectNoRace, raceDatabase } = await importInstalled();
  const database = await raceDatabase();
  const application = new pg.Pool({ connectionString: database.url }).on("error", () => undefined);
  onTestFinished(() => application.end());
  await application.query('create extension if not exists "uuid-ossp"');
  const schema = () =>
    application.query(`create extension "uuid-ossp"; ${wallets}`).catch((cause) => {
      throw new Error("Failed query", { cause });
    });
  const topUp = async () => void (await application.query("update wallets set cents = cents + 1"));
  const { notes } = await expectNoRace({ database, schema, calls: { ana: topUp, ben: topUp } });
  expect(notes).toBeUndefined();
});
