import { readFileSync } from "node:fs";
import { decodeRace } from "@receipts/formats/solver/race.ts";
import { afterAll, beforeAll, expect, test } from "vitest";
import { type RaceServer, startServer } from "../../race/database/start-server.ts";
import { parseRaceFile } from "../../race/front-ends/files/parse-file.ts";
import { raceFile } from "../../race/front-ends/files/race-transactions.ts";
import { inRoot } from "../../scripts/common/paths.ts";

// A race that passes proves nothing unless it fails without the protection that its article credits.

let server: RaceServer;
beforeAll(async () => {
  server = await startServer();
});
afterAll(() => server.stop());

const watermark = "pg_snapshot_xmin(pg_current_snapshot())";
const advisoryLock = "select pg_advisory_xact_lock(1);";
const lockByUpdate = "update groups set version = version + 1;";

/** Each row has a race, a fault, and the replacement in the race's file that causes the fault. */
const faults = [
  ["relay-by-xid", "without its watermark", `and xid < ${watermark}`, ""],
  ["relay-by-xid", "with a relay that delivers nothing", watermark, "'0'::xid8"],
  ["relay-lock-first", "without its lock", advisoryLock, ""],
  ["relay-lock-first", "with a relay that delivers nothing", watermark, "'0'::xid8"],
  [
    "relay-by-position",
    "with the plain ID",
    "greatest(pg_current_xact_id(), last_ended_xid())",
    "pg_current_xact_id()",
  ],
  [
    "relay-by-position",
    "with a SQL function",
    /language plpgsql volatile as \$\$ begin\s+return (.*);\s+end \$\$/g,
    "language sql volatile return $1",
  ],
  ["relay-by-position", "with a relay that delivers nothing", watermark, "'0'::xid8"],
  [
    "relay-deletes",
    "with a number that is drawn before the lock",
    "insert into events (version, amount) select *",
    "insert into events overriding system value select currval('requests_id_seq'), *",
  ],
  ["relay-deletes", "if it keeps its rows", "delete from events returning *", "table events"],
  ["waiter-advisory", "with an update as its lock", advisoryLock, lockByUpdate],
  [
    "waiter-select-for-update",
    "with an update as its lock",
    "select id from groups where id = 1 for update;",
    lockByUpdate,
  ],
  ["total-in-update", "if it adds to the first total", "amount = amount +", "amount = 16000 +"],
  ["total-retried-key", "without its key", " primary key", ""],
] as const;

test.for(faults)("the passing race %s fails %s", async ([name, , protection, replacement]) => {
  expect(readAccepted(name).levels.map(({ broken }) => broken)).toEqual(["0"]);
  const text = readFileSync(inRoot(`content/demos/race/${name}.sql`), "utf8");
  const parsed = parseRaceFile(text.replaceAll(protection, replacement));
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.error));
  const { levels } = await raceFile(server.directory, parsed.value.file, {
    source: { path: `${name}.sql`, sha256: "0".repeat(64) },
    levels: ["read committed"],
    runsMax: 2000,
    stopsAt: "violation",
  });
  expect(levels[0]?.outcomes[0]).toMatchObject({
    broken: expect.arrayContaining([0]),
    ends: parsed.value.file.transactions.map(() => "ok"),
  });
});

test.for([
  ["total-lost-update", ["the running total is right"]],
  ["total-retried", ["the running total is right", "the postings are right"]],
] as const)(
  "every failure of %s breaks the rules %j, as the ledger article says",
  ([name, names]) => {
    const { levels, rules } = readAccepted(name);
    const failures = levels[0]?.outcomes.filter(({ broken }) => broken.length > 0);
    expect(failures?.map(({ broken }) => broken.map((index) => rules[index]?.name))).toEqual([
      names,
    ]);
  },
);

function readAccepted(name: string) {
  return decodeRace(readFileSync(inRoot(`accepted/race/${name}/race.json`), "utf8"));
}
