import type pg from "pg";
import { afterAll, expect, test } from "vitest";
import { startServer } from "../database/start-server.ts";
import { expectNoRace } from "../expect-no-race.ts";
import { raceApplication } from "../front-ends/applications/race-application.ts";
import { parseSettingsFlags } from "../front-ends/applications/settings.ts";
import { parseRaceFile } from "../front-ends/files/parse-file.ts";
import { raceFile } from "../front-ends/files/race-transactions.ts";
import { adaptToRecording } from "../front-ends/scan/race-requests.ts";
import { decodeResult, encodeResult } from "../result/stored-result.ts";
import { renderRaceText } from "../result/text/text.ts";
import { isPassingRace } from "../result/verdict.ts";
import type { RaceBackend } from "./backend.ts";
import { createCommandRunner } from "./replay/command.testing.ts";

const server = await startServer();
afterAll(() => server.stop());

const runCommand = await createCommandRunner();

const settings = {
  source: { path: "race.sql", sha256: "0".repeat(64) },
  levels: ["read committed"],
  runsMax: 200,
} as const;

const update = "update bill set version = version + 1";
const insert = "insert into events select version from bill";
const advisoryLock = "select pg_advisory_xact_lock(1)";
const inOrder = "select array(select version from events order by place, version) = array[1, 2]";
const failure = "with a pause before a row lock: BROKEN";

const createTrigger = (event: string, body: string) =>
  `create function on_write() returns trigger language plpgsql as $$ begin ${body}; return new; end $$;
create trigger on_write ${event} for each row execute function on_write();`;

type Outbox = {
  /** The default of the column by which the events are ordered. */
  readonly place?: string;
  readonly setup?: string;
  readonly statements?: readonly string[];
  /** A further transaction, which writes no event. */
  readonly cy?: string;
  readonly isExhaustive?: boolean;
};

function createSchema({ place = "pg_current_xact_id()::text::bigint", setup = "" }: Outbox = {}) {
  return `create table bill as select 0 as version; create table claims (id int primary key); insert into claims values (1);
create function get_id() returns bigint language sql as 'select txid_current()';
create table events (version int, place bigint default ${place}); ${setup}`;
}

function createFile(outbox: Outbox): string {
  const { statements = [update, insert], cy } = outbox;
  const transactions = Object.entries({
    ana: statements,
    ben: statements,
    ...(cy && { cy: [cy] }),
  }).map(([name, texts]) => `-- transaction ${name}\nbegin;\n${texts.join(";\n")};\ncommit;\n`);
  return `-- setup\n${createSchema(outbox)}\n${transactions.join("")}-- rule: in order\n${inOrder};`;
}

function raceOutbox(outbox: Outbox) {
  const parsed = parseRaceFile(createFile(outbox));
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.error));
  const { isExhaustive = false } = outbox;
  return raceFile(server.directory, parsed.value.file, { ...settings, isExhaustive });
}

const createAppend = (body: string) =>
  `create function append() returns void language sql as '${body}';`;

test.for<[string, Outbox]>([
  ["locks with an update", {}],
  ["locks with an update, without footprints", { isExhaustive: true }],
  [
    "locks the updated row with for update",
    { statements: ["select from bill for update", update, insert] },
  ],
  ["reads its ID in a function", { place: "get_id()" }],
  [
    "first sends an insert that writes nothing",
    { statements: ["insert into claims values (1) on conflict do nothing", update, insert] },
  ],
  [
    "first takes an advisory lock that excludes nobody",
    { statements: ["select pg_advisory_xact_lock_shared(1)", update, insert] },
  ],
  [
    "holds such a lock, while a trigger that does not run would take another",
    {
      setup: createTrigger("before insert on claims", "perform pg_advisory_xact_lock(2)"),
      statements: ["select pg_advisory_xact_lock_shared(1)", update, insert],
    },
  ],
  [
    "updates in a function",
    { setup: createAppend(`${update}; ${insert}`), statements: ["select append()"] },
  ],
  [
    "updates in a trigger, after the default has taken the ID",
    {
      setup: createTrigger(
        "before insert on events",
        `${update} returning version into new.version`,
      ),
      statements: ["insert into events default values"],
    },
  ],
])("an outbox that is ordered by transaction ID and %s fails", async ([, outbox]) => {
  const race = await raceOutbox(outbox);
  expect(renderRaceText(race, 100)).toContain(failure);
  expect(isPassingRace(race)).toBe(false);
  expect(decodeResult(encodeResult(race)).levels[0]?.overlap?.undecidedCode).toBe("id_pass");
});

const newestEnded = "pg_snapshot_xmax(pg_current_snapshot())::text::bigint - 1";

test.for<[string, Outbox]>([
  ["takes an advisory lock", { statements: [advisoryLock, update, insert] }],
  ["locks the table", { statements: ["lock bill", update, insert] }],
  [
    "locks a row that nobody updates",
    { statements: ["select from claims for update", update, insert] },
  ],
  [
    "has a trigger that locks the row first",
    { setup: createTrigger("before update on bill", "null") },
  ],
  ["orders by position", { place: `greatest(get_id(), ${newestEnded})` }],
  [
    "takes an advisory lock in a function, beside another writer of the row",
    {
      setup: createAppend(`${advisoryLock}; ${update}; ${insert}`),
      statements: ["select append()"],
      cy: "update bill set version = version",
    },
  ],
  [
    "takes an advisory lock in a trigger, beside another writer of the row",
    {
      // A default would take the ID before the trigger takes the lock.
      place: "null",
      setup: createTrigger(
        "before insert on events",
        `perform pg_advisory_xact_lock(1); ${update} returning version, txid_current() into new.version, new.place`,
      ),
      statements: ["insert into events default values"],
      cy: "update bill set version = version",
    },
  ],
])("an outbox that %s passes without a note on transaction IDs", async ([, outbox]) => {
  const race = await raceOutbox(outbox);
  expect(renderRaceText(race, 100)).not.toContain("transaction ID");
  expect(isPassingRace(race, true)).toBe(true);
});

test("an outbox whose update cannot be paused passes with a note that says so", async () => {
  const append = async (pool: pg.Pool) => {
    const client = await pool.connect();
    for (const text of [`begin; ${update}`, insert, "commit"]) await client.query(text);
    client.release();
  };
  const result = await expectNoRace({
    schema: createSchema(),
    calls: { ana: append, ben: append },
    rule: async (db) => (await db.query(`${inOrder} as ok`)).rows[0].ok,
  });
  expect(JSON.stringify(result)).toContain("cannot be paused");
});

test("the report names the fix, and its schedule replays the failure", async () => {
  const { status, out } = await runCommand(createFile({}));
  expect([status, out]).toEqual([1, expect.stringContaining("pg_advisory_xact_lock")]);
  const [replay = "no schedule"] = /\brc\.x-[\w-]+/.exec(out) ?? [];
  expect(await runCommand(createFile({}), { replay })).toMatchObject({
    status: 1,
    out: expect.stringContaining("in order"),
  });
});

test.for<[string, (backend: RaceBackend) => RaceBackend, boolean]>([
  ["an application gets", (backend) => backend, false],
  ["a scan skips", (backend) => adaptToRecording(backend, []), true],
])("%s the ID pass", async ([, adaptBackend, passes]) => {
  const psql = (text: string) => `psql -X -c "${text}"`;
  const append = `with next as (${update} returning version) insert into events select version from next`;
  const call = ["ana", "ben"].map((name) => `${name}: $ ${psql(append)}`);
  const flags = parseSettingsFlags({
    setup: psql(createSchema()),
    call,
    header: [],
    rule: [inOrder],
  });
  const options = { ...settings, directory: ".", watchMs: 20, adaptBackend };
  const race = await raceApplication(server.directory, { ...flags, restart: false }, options);
  expect(isPassingRace(race)).toBe(passes);
  expect(renderRaceText(race, 100).includes(failure)).toBe(!passes);
});
