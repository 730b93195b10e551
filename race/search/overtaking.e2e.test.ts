import { afterAll, expect, test } from "vitest";
import { startServer } from "../database/start-server.ts";
import type { RaceBackend } from "../drivers/backend.ts";
import { raceApplication } from "../front-ends/applications/race-application.ts";
import { parseSettingsFlags } from "../front-ends/applications/settings.ts";
import { parseRaceFile } from "../front-ends/files/parse-file.ts";
import { raceFile } from "../front-ends/files/race-transactions.ts";
import { adaptToRecording } from "../front-ends/scan/race-requests.ts";
import type { RaceResult } from "../result/race-result.ts";
import { compareRaces } from "../result/text/compare.ts";
import { renderRaceText } from "../result/text/text.ts";
import { isPassingRace } from "../result/verdict.ts";

const server = await startServer();
afterAll(() => server.stop());

const settings = {
  source: { path: "race.sql", sha256: "0".repeat(64) },
  levels: ["read committed"],
  runsMax: 200,
} as const;

const update = "update bill set version = version + 1";
const insert = "insert into events select version from bill";
const claim = "insert into claims values (1)";
const readId = "select txid_current() > 0";
const hasEvent = "select count(*) > 0 from events";
const inOrder = "select array(select version from events order by place, version) = array[1, 2]";

function createSchema(place = "pg_current_xact_id()::text::bigint"): string {
  return `create table bill as select 0 as version; create sequence places; create table claims (id int primary key);
create function get_id() returns bigint language sql as 'select txid_current()';
create table events (version int, place bigint default ${place});
create table unused (place bigint default txid_current());`;
}

type Outbox = {
  /** The default of the column by which the events are ordered. */
  readonly place?: string;
  readonly statements?: readonly string[];
  /** The statements of ben, if they differ from ana's. */
  readonly ben?: readonly string[];
  readonly rule?: string;
  readonly isExhaustive?: boolean;
};

function raceOutbox(outbox: Outbox) {
  const {
    place,
    statements = [update, insert],
    ben = statements,
    rule = inOrder,
    ...options
  } = outbox;
  const transactions = Object.entries({ ana: statements, ben }).map(
    ([name, texts]) => `-- transaction ${name}\nbegin;\n${texts.join(";\n")};\ncommit;\n`,
  );
  const parsed = parseRaceFile(
    `-- setup\n${createSchema(place)}\n${transactions.join("")}-- rule: in order\n${rule};`,
  );
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.error));
  return raceFile(server.directory, parsed.value.file, { ...settings, ...options });
}

const hasWarning = (race: RaceResult) =>
  /WARNING: If you order by transaction ID.*advisory lock.*order by position/.test(
    renderRaceText(race, 100),
  );

test.for<[string, Outbox]>([
  ["a default", {}],
  ["a default, without footprints", { isExhaustive: true }],
  ["a function", { place: "get_id()" }],
  ["a statement", { place: "0", statements: [update, insert, "select TXID_CURRENT () > 0"] }],
  ["only one call", { ben: [update], rule: hasEvent }],
  [
    "a default, after a function has caught a duplicate key",
    {
      statements: [`do $$ begin ${claim}; exception when unique_violation then end $$`, insert],
      rule: hasEvent,
    },
  ],
  [
    "a default, after an upsert",
    { statements: [`${claim} on conflict do nothing`, update, insert] },
  ],
])(
  "a race that waits for a row and reads its transaction ID in %s warns, but passes --strict and --expect",
  async ([, outbox]) => {
    const race = await raceOutbox(outbox);
    expect(hasWarning(race)).toBe(true);
    expect(isPassingRace(race, true)).toBe(true);
    const saved = { ...race, levels: race.levels.map(({ notes: _, ...level }) => level) };
    expect(compareRaces(saved, race)).toEqual([]);
  },
);

const advisoryLock = "select pg_advisory_xact_lock(1)";

test.for<[string, Outbox]>([
  ["waits only for an advisory lock", { statements: [advisoryLock, update, insert] }],
  ["waits only for a table lock", { statements: ["lock bill", update, insert] }],
  ["reads only a snapshot", { place: "0 * txid_snapshot_xmin(txid_current_snapshot())" }],
  [
    "has unknown footprints, but reaches no code that reads an ID",
    { place: "nextval('places')", statements: [update, advisoryLock, insert] },
  ],
  ["ends its wait in a duplicate key", { statements: [readId, claim, insert], rule: hasEvent }],
  [
    "reads an ID in one call, and waits for a row only in the other",
    {
      // ben undoes its update at once, so ana never waits.
      ben: [`do $$ begin ${update}; raise 'undo'; exception when raise_exception then end $$`],
      rule: hasEvent,
    },
  ],
  ["fails", { rule: "select false" }],
])("a race that %s has no warning about transaction IDs", async ([, outbox]) => {
  const race = await raceOutbox(outbox);
  expect(isPassingRace(race)).toBe(outbox.rule !== "select false");
  expect(hasWarning(race)).toBe(false);
});

test.for<[string, (backend: RaceBackend) => RaceBackend, boolean]>([
  ["an application gets", (backend) => backend, true],
  ["a scan skips", (backend) => adaptToRecording(backend, []), false],
])("%s the warning about transaction IDs", async ([, adaptBackend, isExpected]) => {
  const psql = (...statements: readonly string[]) =>
    `psql -X ${statements.map((text) => `-c "${text}"`).join(" ")}`;
  const call = ["ana", "ben"].map(
    (name) => `${name}: $ ${psql("begin", update, insert, "commit")}`,
  );
  const flags = parseSettingsFlags({ setup: psql(createSchema()), call, header: [], rule: [] });
  const options = { ...settings, directory: ".", watchMs: 20, adaptBackend };
  const race = await raceApplication(server.directory, { ...flags, restart: false }, options);
  expect(isPassingRace(race)).toBe(true);
  expect(hasWarning(race)).toBe(isExpected);
});
