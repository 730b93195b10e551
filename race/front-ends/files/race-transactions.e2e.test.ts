import { readFileSync } from "node:fs";
import type { RaceLevel } from "@receipts/formats/solver/race.ts";
import { isBroken } from "@receipts/formats/solver/race-graph.ts";
import { findInstallations } from "@receipts/postgres/installations.ts";
import { afterAll, beforeAll, expect, test } from "vitest";
import { includesNightly, nightly } from "../../../tests/support/nightly.ts";
import { RaceProblem } from "../../common/problem.ts";
import { pauseProcess, resumeProcess } from "../../database/pause-process.ts";
import { connect } from "../../database/session.ts";
import { type RaceServer, startServer } from "../../database/start-server.ts";
import { withTemporaryDatabase } from "../../database/temporary-database.ts";
import type { RaceResult } from "../../result/race-result.ts";
import { encodeResult } from "../../result/stored-result.ts";
import { parseRaceFile } from "./parse-file.ts";
import { type RaceFileOptions, raceFile } from "./race-transactions.ts";

/** These tests run real transactions on one shared PostgreSQL server. */

const demos = new URL("../../../content/demos/race/", import.meta.url);
const readDemo = (name: string) => readFileSync(new URL(`${name}.sql`, demos), "utf8");

let server: RaceServer;
beforeAll(async () => {
  server = await startServer();
});
afterAll(() => server.stop());

const allLevels = ["read committed", "repeatable read", "serializable"] as const;

function raceSql(
  text: string,
  options: Partial<Pick<RaceFileOptions, "levels" | "isExhaustive" | "runsMax">> = {},
  { directory }: Pick<RaceServer, "directory"> = server,
): Promise<RaceResult> {
  const parsed = parseRaceFile(text);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.error));
  const source = { path: "race.sql", sha256: "0".repeat(64) };
  return raceFile(directory, parsed.value.file, {
    source,
    levels: allLevels,
    runsMax: 2000,
    ...options,
  });
}

const demoResults = new Map<string, Promise<RaceResult>>();

/** Runs a demo race file at all isolation levels. The result is cached, because several tests compare against it. */
function raceDemo(name: string): Promise<RaceResult> {
  const result = demoResults.get(name) ?? raceSql(readDemo(name));
  demoResults.set(name, result);
  return result;
}

/** Summarizes a level's outcomes, as in `22 broken: ok, ok; 2: ok, ok`. */
function summarizeLevel({ outcomes, undecided }: RaceLevel): string {
  const ends = outcomes.map((outcome) => {
    return `${outcome.orders}${isBroken(outcome) ? " broken" : ""}: ${outcome.ends.join(", ")}`;
  });
  return undecided ?? ends.join("; ");
}

/** The outcomes of all interleavings on PostgreSQL, at the three isolation levels. */
const expectedOutcomes = {
  doctors: [
    "18 broken: ok, ok; 2: ok, ok",
    "18 broken: ok, ok; 2: ok, ok",
    "9: 40001, ok; 9: ok, 40001; 2: ok, ok",
  ],
  "last-ticket": [
    "22 broken: ok, ok; 2: ok, ok",
    "11: 40001, ok; 11: ok, 40001; 2: ok, ok",
    "11: 40001, ok; 11: ok, 40001; 2: ok, ok",
  ],
  "lost-update": ["12 broken: ok, ok; 2: ok, ok", "14: ok, ok", "14: ok, ok"],
  transfer: [
    "4 broken: 40P01, ok; 4 broken: ok, 40P01; 4: ok, ok",
    "4 broken: 40P01, ok; 4 broken: ok, 40P01; 2: ok, ok; 1: 40001, ok; 1: ok, 40001",
    "4 broken: 40P01, ok; 4 broken: ok, 40P01; 2: ok, ok; 1: 40001, ok; 1: ok, 40001",
  ],
  voucher: [
    "18 broken: ok, ok; 2: ok, ok",
    "18 broken: ok, ok; 2: ok, ok",
    "9: 40001, ok; 9: ok, 40001; 2: ok, ok",
  ],
  "voucher-key": [
    "6: 23505, ok; 6: ok, 23505; 2: ok, ok",
    "6: 23505, ok; 6: ok, 23505; 2: ok, ok",
    "6: 40001, ok; 6: ok, 40001; 2: ok, ok",
  ],
} as const;

test.for([
  "doctors",
  ...nightly("lost-update", "transfer", "last-ticket", "voucher", "voucher-key"),
] as const)("the demo race file %s.sql has the expected outcomes", async (name) => {
  const result = await raceDemo(name);
  expect(result.levels.map(summarizeLevel)).toEqual(expectedOutcomes[name]);
  if (!includesNightly) return;
  expect(encodeResult(result)).toBe(
    encodeResult(await raceSql(readDemo(name), { isExhaustive: true })),
  );
});

if (includesNightly)
  test.for([
    ["read committed", "6 broken: ok, ok, ok; 414: ok, ok, ok"],
    ["repeatable read", "8 broken: ok, ok, ok; 412: ok, ok, ok"],
  ] as const)(
    "at %s, a reader that polls an outbox table by id breaks the rule in few interleavings",
    async ([level, expected]) => {
      const { levels } = await raceSql(readDemo("outbox"), { levels: [level] });
      expect(levels.map(summarizeLevel)).toEqual([expected]);
    },
  );

/** Races with steps that look independent but are not. */
const hiddenDependencies: Readonly<Record<string, string>> = {
  "a commit unblocks a transaction whose trigger writes what a third one reads": `
-- setup
create table a (id int primary key, n int not null);
create table b (n int not null);
insert into a values (1, 1);
insert into b values (0);
create function copy() returns trigger language plpgsql as
  $$ begin update b set n = new.n; return new; end $$;
create trigger copy after update on a for each row execute function copy();
-- transaction ana
begin; update a set n = n + 1; commit;
-- transaction ben
begin; update a set n = n * 2; commit;
-- transaction clara
begin; select n from b; commit;
-- rule: never two
select /*clara.n*/0 <> 2;`,
  "a transaction tries an advisory lock without waiting": `
-- setup
create table a (n int not null);
-- transaction ana
begin; select pg_advisory_xact_lock(1); insert into a values (1); commit;
-- transaction ben
begin; select pg_try_advisory_xact_lock(1) as free; select count(*) as n from a; commit;
-- rule: who gets it sees nothing half done
select /*ben.free*/'t' or /*ben.n*/0 = 0;`,
  "transactions set their own isolation level": `
-- setup
create table doctors (name text primary key, on_call boolean not null);
insert into doctors values ('ana', true), ('ben', true);
-- transaction ana
begin isolation level serializable;
select count(*) as others from doctors where on_call and name <> 'ana';
update doctors set on_call = false where name = 'ana' and /*others*/1 > 0;
commit;
-- transaction ben
begin; set transaction isolation level serializable;
select count(*) as others from doctors where on_call and name <> 'ben';
update doctors set on_call = false where name = 'ben' and /*others*/1 > 0;
commit;
-- rule: somebody is on call
select count(*) > 0 from doctors where on_call;`,
};

/** Further races of the same kinds, which run nightly. */
const moreHiddenDependencies: Readonly<Record<string, string>> = {
  "an unblocked transaction waits again": `
-- setup
create table a (id int primary key, n int not null);
insert into a values (1, 0), (2, 0);
-- transaction ana
begin; update a set n = n + 1 where id = 1; commit;
-- transaction ben
update a set n = n + 5;
-- transaction clara
begin; update a set n = n * 2 where id = 2; commit;
-- rule: never ten
select sum(n) <> 10 from a;`,
  "a table lock blocks readers": `
-- setup
create table a (n int not null);
-- transaction ana
begin; lock table a; insert into a values (1); commit;
-- transaction ben
begin; select count(*) as n from a; select count(*) as m from a; commit;
-- rule: both see the same
select /*ben.n*/0 = /*ben.m*/0;`,
  "a rollback to a savepoint unblocks another transaction": `
-- setup
create table a (n int not null);
insert into a values (0);
-- transaction ana
begin; savepoint s; update a set n = 1; rollback to s; select n from a; commit;
-- transaction ben
update a set n = n + 10;
-- rule: ten
select n = 10 from a;`,
  "a deferred constraint is checked at commit": `
-- setup
create table a (n int primary key deferrable initially deferred);
-- transaction ana
begin; insert into a values (1); commit;
-- transaction ben
begin; insert into a values (1); commit;
-- rule: one
select count(*) = 1 from a;`,
};

test.for([
  ...Object.entries(hiddenDependencies),
  ...nightly(...Object.entries(moreHiddenDependencies)),
])(
  "partial-order reduction gives the same result as an exhaustive search when %s",
  async ([, text]) => {
    const levels = allLevels.slice(0, includesNightly ? 2 : 1);
    const result = await raceSql(text, { levels });
    const exhaustive = await raceSql(text, { levels, isExhaustive: true });
    expect(exhaustive.levels.map(({ undecided }) => undecided)).toEqual(levels.map(() => null));
    expect(encodeResult(result)).toBe(encodeResult(exhaustive));
  },
);

const readCommittedOnly: Pick<RaceFileOptions, "levels"> = { levels: ["read committed"] };
const secondTransaction = "\n-- transaction b\nselect 1;";

/** Files that can't be raced, with the line and message of the error. */
const invalidFiles: readonly (readonly [string, number | undefined, string])[] = [
  [
    `-- setup\ncreate table t (n int);\nselect m from t;\n-- transaction a\nselect 1;${secondTransaction}`,
    3,
    'column "m" does not exist',
  ],
  [
    `-- transaction a\nselect 1;\nselekt 2;${secondTransaction}`,
    3,
    'syntax error at or near "selekt"',
  ],
  [
    `-- transaction a\nselect 1 as n;\nselect /*m*/1;${secondTransaction}`,
    3,
    "no earlier statement read a column m (columns read: n)",
  ],
  [
    `-- transaction a\ncreate table t as select 1 as n;${secondTransaction}`,
    undefined,
    "A transaction creates and fills t, but only the tables of the setup are compared with serial orders. Add a rule, or create the table in the setup.",
  ],
  [
    `-- transaction a\nselect 1;${secondTransaction}\n-- rule: r\nselect 5;`,
    6,
    "a rule must return true or false",
  ],
];

test.for(invalidFiles)(
  "the invalid race file %j is rejected with its line and message",
  async ([text, line, message]) => {
    const problem = await raceSql(text, readCommittedOnly).catch((error: unknown) => error);
    if (!(problem instanceof RaceProblem)) throw problem;
    expect([problem.line, problem.message]).toEqual([line, message]);
  },
);

// The two transactions share no table, but the server assigns transaction ids in the order in which they are
// requested.
test("steps that acquire transaction ids are not treated as independent", async () => {
  const insertTransactionId = (
    table: string,
  ) => `begin; select pg_current_xact_id() is not null as begun;
insert into ${table} values (pg_current_xact_id()); commit;`;
  const text = `-- setup
create table a (id xid8 not null);
create table b (id xid8 not null);
-- transaction ana
${insertTransactionId("a")}
-- transaction ben
${insertTransactionId("b")}
-- rule: ana is first
select coalesce((select a.id < b.id from a, b), true);`;
  for (const isExhaustive of [false, true]) {
    const { levels } = await raceSql(text, { levels: ["read committed"], isExhaustive });
    expect(levels.map(summarizeLevel)).toEqual(["10 broken: ok, ok; 10: ok, ok"]);
  }
});

test("a nondeterministic statement or the run limit leaves the race undecided, with a reason", async () => {
  const getUndecidedReasons = async (text: string, runsMax = 2000) =>
    (await raceSql(text, { ...readCommittedOnly, runsMax })).levels.map(
      ({ orders: interleavingCount, undecided: reason }) => [interleavingCount, reason],
    );
  expect(
    await getUndecidedReasons(
      `-- transaction a\nselect from generate_series(1, (txid_current() % 1000)::int);${secondTransaction}`,
    ),
  ).toEqual([
    [
      null,
      "a is not deterministic: it got a different answer the next time: select from generate_series(1, (txid_current() % 1000)::int)",
    ],
  ]);
  expect(await getUndecidedReasons(readDemo("transfer"), 3)).toEqual([
    [null, "the bound of 3 orders is reached"],
  ]);
});

test("timestamps are marked as varying between runs, and other values are not", async () => {
  const result = await raceSql(
    `-- setup
    create table t (n int, at timestamptz default clock_timestamp());
    -- transaction a
    insert into t values (1) returning at, n;
    -- transaction b
    select clock_timestamp() as now, 5 as five;`,
    readCommittedOnly,
  );
  expect(result.levels.map(summarizeLevel)).toEqual(["2: ok, ok"]);
  expect(result.contents).toEqual([[], [["1", { varies: true }]]]);
  const rows = result.answers
    .flat()
    .map(([, answer]) => ("rows" in answer ? answer.rows : undefined));
  expect(rows).toContainEqual([[{ varies: true }, "1"]]);
  expect(rows).toContainEqual([[{ varies: true }, "5"]]);
});

if (includesNightly)
  test("without a rule, every interleaving must be serializable", async () => {
    const { rules, levels } = await raceSql(readDemo("doctors").replace(/-- rule[\s\S]*/, ""));
    expect(rules).toEqual([
      { name: "it ends as if one had gone after the other", sql: null, builtIn: "serial" },
    ]);
    expect(levels.map(summarizeLevel)).toEqual(expectedOutcomes.doctors);
  });

const otherInstallations = findInstallations().slice(1);

test.skipIf(otherInstallations.length === 0)(
  "another installed PostgreSQL version gives byte-identical results",
  async () => {
    for (const installation of otherInstallations.slice(0, 1)) {
      const older = await startServer(installation);
      try {
        for (const name of ["last-ticket", "transfer", "voucher-key"]) {
          const olderResult = await raceSql(readDemo(name), {}, older);
          expect(encodeResult(olderResult)).toBe(encodeResult(await raceDemo(name)));
        }
      } finally {
        await older.stop();
      }
    }
  },
);

// The next tests show the overtaking that the ID pass finds, in a race and on a plain server.
const groupsSql = "create table groups as select 0 as version;";
const lockByUpdate = "update groups set version = version + 1;";

test("the outbox fails with an update as its lock", async () => {
  const text = readDemo("relay-lock-first")
    .replace("-- setup", `-- setup\n${groupsSql}`)
    .replaceAll("select pg_advisory_xact_lock(1);", lockByUpdate);
  const { levels } = await raceSql(text, { levels: ["read committed"] });
  expect(levels.map(({ overlap }) => overlap?.undecidedCode)).toEqual(["id_pass"]);
});

test("outside a race, a writer with a higher transaction ID overtakes an update that is slow to wake", () =>
  withTemporaryDatabase(server.directory, async (address) => {
    const [busy, slow] = [await connect(address), await connect(address)];
    const write = (name: string) => `begin; ${lockByUpdate} insert into events values ('${name}');`;
    const listEvents = async (order: string) =>
      (await busy.query(`select name from events order by ${order}`)).rows.map(({ name }) => name);
    const pid = Number((await slow.query("select pg_backend_pid() as pid")).rows[0].pid);
    try {
      await busy.query(`${groupsSql}
        create table events (name text, seq serial, xid xid8 default pg_current_xact_id())`);
      await busy.query(write("holder"));
      // The server reports a wait after its deadlock check, when the process has no internal lock and can be paused.
      await slow.query(
        "set log_lock_waits = on; set client_min_messages = log; set deadlock_timeout = 1",
      );
      const isWaiting = new Promise((resolve) => slow.once("notice", resolve));
      const waiter = slow.query(`${write("waiter")} commit`);
      await isWaiting;
      pauseProcess(pid);
      await busy.query(`commit; ${write("newcomer")} commit`);
      resumeProcess(pid);
      await waiter;
      expect(await listEvents("seq")).toEqual(["holder", "newcomer", "waiter"]);
      expect(await listEvents("xid")).toEqual(["holder", "waiter", "newcomer"]);
    } finally {
      resumeProcess(pid);
      await Promise.all([busy.end(), slow.end()]);
    }
  }));
