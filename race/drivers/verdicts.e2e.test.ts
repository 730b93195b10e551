import { afterAll, beforeAll, expect, onTestFinished, test, vi } from "vitest";
import { nightly } from "../../tests/support/nightly.ts";
import { createEmptyDatabase } from "../database/create-database.ts";
import { connect } from "../database/session.ts";
import { type RaceServer, startServer } from "../database/start-server.ts";
import { parseRaceFile } from "../front-ends/files/parse-file.ts";
import { raceFile } from "../front-ends/files/race-transactions.ts";
import { renderRacePage } from "../result/page/race-page.ts";
import type { RaceResult } from "../result/race-result.ts";
import { renderRaceText } from "../result/text/text.ts";
import { isPassingRace } from "../result/verdict.ts";

let server: RaceServer;
beforeAll(async () => {
  server = await startServer();
});
afterAll(() => server.stop());

type RaceFileParts = { setup: string; ana: string; ben?: string; rule?: string };

function runRace(
  { setup, ana, ben = ana, rule }: RaceFileParts,
  runsMax = 200,
): Promise<RaceResult> {
  const rules = rule === undefined ? "" : `-- rule: it is right\n${rule}`;
  const text = `-- setup\n${setup}\n-- transaction ana\n${ana}\n-- transaction ben\n${ben}\n${rules}`;
  const parsed = parseRaceFile(text);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.error));
  const source = { path: "race.sql", sha256: "0".repeat(64) };
  return raceFile(server.directory, parsed.value.file, {
    source,
    levels: ["read committed"],
    runsMax,
  });
}

const renderRace = async (file: RaceFileParts) => renderRaceText(await runRace(file), 110);

const setup = "create table t (id int primary key, n int); insert into t values (1, 0), (2, 0);";
const readSql = "select n from t where id = 1;";
const incrementSql = (id: number) => `update t set n = n + 1 where id = ${id};`;
const deadlockRace = {
  setup,
  ana: `begin; ${incrementSql(1)} ${incrementSql(2)} commit;`,
  ben: `begin; ${incrementSql(2)} ${incrementSql(1)} commit;`,
};

test.for([
  ["order by ctid desc limit 1", "BROKEN in 4 of 6"],
  ["where who = 'NAME'", "good in all 6"],
])(
  "without a rule, a foreign key to a random id that is chosen with `%s` is %s interleavings",
  async ([clause, verdict]) => {
    const order = `insert into o (who) values ('NAME'); insert into l select id, 'NAME' from o ${clause};`;
    const text = await renderRace({
      setup: `create table o (id uuid primary key default gen_random_uuid(), who text);
      create table l (o uuid references o, who text);`,
      ana: order.replaceAll("NAME", "ana"),
      ben: order.replaceAll("NAME", "ben"),
    });
    expect(text).toContain(verdict);
  },
);

test.for([
  ["serializable", `begin isolation level serializable; ${readSql} ${incrementSql(1)} commit;`],
  [
    "repeatable read",
    `begin; set transaction isolation level repeatable read; ${incrementSql(1)} commit;`,
  ],
  [
    "serializable",
    `set session characteristics as transaction isolation level serializable; ${incrementSql(1)}`,
  ],
  [
    "read committed and serializable",
    `begin isolation level serializable; ${incrementSql(1)} commit; ${readSql}`,
  ],
  ["read committed", `begin; select 'isolation level serializable'; ${incrementSql(1)} commit;`],
] as const)("the verdict is labeled %j for calls that send: %s", async ([label, ana]) => {
  const [, , verdict = ""] = (await renderRace({ setup, ana })).split("\n");
  expect(verdict.split("  ")[0]).toBe(label);
});

test("without a rule, a deadlock fails the race", async () => {
  const text = await renderRace(deadlockRace);
  expect(text).toContain("BROKEN in 8 of 12 interleavings");
  expect(text).toContain("4: ana failed: 40P01, deadlock; no serial order has this error");
});

test("without a rule, a serialization failure is reported as needing a retry", async () => {
  const ana = `begin isolation level repeatable read; ${incrementSql(1)} commit;`;
  expect(await renderRace({ setup, ana })).toContain("in all 4 interleavings; 2 need a retry");
});

test("without a rule, an error that also occurs in a serial order does not fail the race", async () => {
  const text = await renderRace({ setup, ana: "begin; insert into t values (3, 0); commit;" });
  expect(text).toContain(
    "the rule holds in all 4 interleavings; 4 end in 23505 (unique violation)",
  );
});

test.for([
  ["a later row", "select id = 1 from t order by id"],
  ["a later column", "select true, false"],
])("a rule is broken when its query returns false in %s", async ([, rule]) => {
  expect(await renderRace({ setup, ana: readSql, rule: `${rule}` })).toContain("BROKEN in 2 of 2");
});

const orderSetup = `create table orders (id serial primary key, owner text); insert into orders (owner) values ('x'), ('x');
  create table lines (id int generated always as identity, owner text, order_id int references orders);`;
const insertOrder = (name: string) => `insert into orders (owner) values ('${name}') returning id;`;
const insertLine = (name: string, id: string) =>
  `insert into lines (owner, order_id) select '${name}', ${id} returning id, order_id;`;

test.for<readonly [string, (name: string) => string, string]>([
  [
    "passes if each line references its own order",
    (name) => `${insertOrder(name)} ${insertLine(name, "/*id*/0")}`,
    "good in all 20",
  ],
  [
    "fails if a line may reference the other call's order",
    (name) =>
      `insert into orders (owner) values ('${name}'); insert into lines (owner, order_id) select '${name}', max(id) from orders;`,
    "BROKEN",
  ],
])("with foreign keys to serial ids, the default rule %s", async ([, toSql, verdict]) => {
  const [ana = "", ben = ""] = ["ana", "ben"].map((name) => `begin; ${toSql(name)} commit;`);
  expect(await renderRace({ setup: orderSetup, ana, ben })).toContain(verdict);
});

test("the default rule does not rename the ids of the setup's rows", async () => {
  // Every serial order marks row 1. An overlap marks row 2, which differs from it only in its id.
  const text = await renderRace({
    setup: `create table slots (id serial, marked bool); insert into slots (marked) values (false), (false);
      create table flag (n int); insert into flag values (1);`,
    ana: "update flag set n = 2; update flag set n = 1;",
    ben: "update slots set marked = true where id = (table flag);",
  });
  expect(text).toContain("BROKEN in 1 of 3");
});

test("a rule that returns null in every interleaving passes, with a note that it checks nothing", async () => {
  expect(
    await renderRace({
      setup,
      ana: "update t set n = n + 1;",
      rule: "select max(n) > 0 from t where id = 3",
    }),
  ).toContain('Note: The rule "it is right" is null in every interleaving, so it checks nothing.');
});

test.for<readonly [string, Omit<RaceFileParts, "setup"> & { setup?: string }, number, string]>([
  [
    "an unknown column in a rule",
    { ana: readSql, rule: "select /*ana.nn*/0 = 0" },
    8,
    "no statement of ana read a column nn (columns read: n)",
  ],
  [
    "a transaction left open",
    { ana: `${readSql}\nbegin; ${incrementSql(1)}`, ben: readSql },
    5,
    "ana leaves this transaction open; end it with commit or rollback",
  ],
  [
    "no commit in any interleaving",
    { ana: "insert into t values (1, 0);", ben: `begin; ${readSql} rollback;` },
    3,
    "no transaction commits in any interleaving, so nothing was tested (ana failed: 23505, unique violation; ben rolled back)",
  ],
  [
    "a setup statement that fails",
    { setup: `${setup}\ninsert into t values (1, 0);\nselect 1;`, ana: readSql },
    3,
    'duplicate key value violates unique constraint "t_pkey"',
  ],
])("a file with %s is rejected with the line number", async ([, file, line, message]) => {
  await expect(runRace({ setup, ...file })).rejects.toMatchObject({ line, message });
});

test("values substituted for placeholders keep their text and their type", async () => {
  const values = `'007'::text as a, -5.50 as b, 5::numeric as c, 'ab '::char(3) as d, 0.1::float8 as e,
    date '2024-01-31' as f, '{1,2}'::int[] as g, 2000000000::bigint as h, true as i`;
  const checks = [..."abcdefghi"].map((name) => {
    // A text value is substituted as an untyped literal, which takes its type from the context, so it needs a cast
    // here.
    const placeholder = name === "a" ? "/*ANA.A*/0::text" : `/*ana.${name}*/0`;
    return `concat(${placeholder}) = concat(${name}) and pg_typeof(${placeholder}) = pg_typeof(${name})`;
  });
  const rule = `select ${checks.join(" and ")} is true from (select ${values}) v`;
  expect(await renderRace({ setup, ana: `select ${values};`, rule })).toContain("good in all 2");
});

test("the setup section accepts pg_dump output, deferred constraints and statements that cannot run inside a transaction", async () => {
  const dump = String.raw`\restrict abc123
SET transaction_timeout = 0;
SELECT pg_catalog.set_config('search_path', '', false);
CREATE TABLE public.notes (id integer primary key, body text, next int references public.notes initially deferred);
ALTER TABLE public.notes OWNER TO shop_owner;
GRANT SELECT ON TABLE public.notes TO "Reader", auditor;
INSERT INTO public.notes VALUES (0, 'first', 1);
COPY public.notes (id, body, next) FROM stdin;
1	it's; -- a\ttab	\N
\.
CREATE INDEX CONCURRENTLY ON public.notes (body);
BEGIN; DELETE FROM public.notes; ROLLBACK;
\unrestrict abc123`;
  const rule = String.raw`select count(*) = 1 from notes where body = e'it''s; -- a\ttab' and next is null`;
  expect(await renderRace({ setup: dump, ana: "table notes for share;", rule })).toContain(
    "good in all 2",
  );
});

test("the report of a long interleaving shows the conflicting statements and the changed tables, and collapses the rest", async () => {
  const otherTables = [..."abcdefgh"];
  const reads = otherTables.map((name) => `table ${name};`).join(" ");
  const text = await renderRace({
    setup: `${setup} ${otherTables.map((name) => `create table ${name} (m int);`).join(" ")}`,
    ana: `begin; ${readSql} ${reads} update t set n = /*n*/0 + 1 where id = 1; commit;`,
    rule: "select n = 2 from t where id = 1",
  });
  expect(text.slice(text.indexOf("The simplest"))).toMatchInlineSnapshot(`
    "The simplest interleaving that fails at read committed (rule failed: it is right):

        ana                                                  ben
        ───                                                  ───
    1   begin; select n from t where id = 1
        → n 0
        … 8 other statements
    10                                                       begin; select n from t where id = 1
                                                             → n 0
                                                             … 8 other statements
    19                                                       update t set n = 0 + 1 where id = 1
                                                             → UPDATE 1
    20                                                       commit
    21  update t set n = 0 + 1 where id = 1
        → UPDATE 1
    22  commit

    Statements that conflict with no other call are folded. Pass --full-trace to print them.

    Final state:
      t: id 1, n 1; id 2, n 0
      (8 unchanged tables)
    "
  `);
});

test("the report has notes for LISTEN, for a transaction that always fails, and for the default rule's comparison of query results", async () => {
  const text = await renderRace({
    setup,
    ana: "listen jobs;",
    ben: "insert into t values (1, 0);",
  });
  expect(text).toContain("Note: ben fails in every interleaving.\nNote: LISTEN is not explored");
  expect(await renderRace({ setup, ana: `${readSql} ${incrementSql(1)}` })).toContain(
    "write a rule",
  );
});

test("the database knows the case of non-ASCII letters, and sorts text by code point", async () => {
  const rule = `select lower('ÉЖ') = 'éж', 'É' ilike 'é', 'é' ~ '^\\w$',
    (select string_agg(x, '' order by x) = 'BazÉ' from unnest('{a,É,z,B}'::text[]) x)`;
  expect(await renderRace({ setup, ana: readSql, rule })).toContain("good in all 2");
});

test("a database is created with the first locale that exists, or with C and a warning", async () => {
  const admin = await connect({ host: server.directory, database: "postgres" });
  await createEmptyDatabase(admin, "second", ["none", "POSIX"]);
  // A real warning would appear in the output of every test run.
  const emitWarning = vi.spyOn(process, "emitWarning").mockImplementation(() => undefined);
  onTestFinished(() => emitWarning.mockRestore());
  await createEmptyDatabase(admin, "fallback", ["none"]);
  await admin.end();
  expect(emitWarning.mock.calls).toEqual([
    [
      expect.stringContaining(
        "know only ASCII letters. Install the locale C.UTF-8 or en_US.UTF-8.",
      ),
    ],
  ]);
});

const logInsert = `create table log (n int);
  create function note() returns trigger language plpgsql as $$ begin insert into log values (1); return null; end $$;`;

test.for([
  ["a NOT VALID check", "alter table t add check (id = 1) not valid;", "23514"],
  [
    "an inherited NOT VALID check",
    "create table child () inherits (t); insert into child values (4, 0); alter table t add check (id = 1) not valid;",
    "23514",
  ],
  [
    "a check that reads its own table",
    `create function is_open() returns boolean language sql as 'select count(*) = 2 from t';
    alter table t add check (is_open() and id < 3);`,
    "23514",
  ],
  [
    "a check and a NOT VALID foreign key",
    "create table u (id int primary key); alter table t add foreign key (id) references u not valid, add check (id > 0);",
    "23503",
  ],
  [
    "a REPLICA trigger",
    `create trigger note after insert or truncate on t execute function note();
    alter table t enable replica trigger note;`,
    "all commit",
  ],
  [
    "a REPLICA rule",
    "create rule note as on insert to t do also insert into log values (1); alter table t enable replica rule note;",
    "all commit",
  ],
  [
    "an ALWAYS trigger",
    `create trigger note after insert on t execute function note();
    alter table t enable always trigger note; alter table log add check (false);`,
    "23514",
  ],
  [
    "an ALWAYS rule",
    `create rule note as on insert to t do also insert into log values (1);
    alter table t enable always rule note; alter table log add check (false);`,
    "23514",
  ],
])(
  "a table with %s is restored between interleavings, and still treats new rows as defined",
  async ([, definition, insertOutcome]) => {
    const text = await renderRace({
      setup: `${setup} ${logInsert} ${definition}`,
      ana: `begin; ${incrementSql(1)} commit;`,
      ben: "begin; insert into t values (3, 0); commit;",
      rule: "select sum(n) = 1 and not exists (table log) from t",
    });
    expect(text).toMatch(
      new RegExp(`committed .* in all \\d+ interleavings.*\\n.*${insertOutcome}`),
    );
  },
);

test.for([
  ["10.5::float8", "round(/*v*/1 * 2, 2) = 21", "/*v*/1::numeric"],
  ...nightly(["2::numeric", "repeat('a', /*v*/1) = 'aa'", "/*v*/1::integer"]),
  ...nightly(["40000::bigint", "date '2000-01-01' + /*v*/1 > '2100-01-01'", "/*v*/1::integer"]),
  ...nightly(["'glad'::mood", "upper(/*v*/'sad') = 'GLAD'", "/*v*/'sad'::text"]),
  ["'12'::text", "length(/*v*/1) = 2", "/*v*/'1'"],
] as const)(
  "if the substituted value %s has the wrong type in %s, the message suggests %s, which works",
  async ([value, condition, suggestion]) => {
    const createFile = (sql: string) => ({
      setup: "create type mood as enum ('sad', 'glad');",
      ana: `select ${value} as v; select ${sql} as ok;`,
      ben: "select 1;",
      rule: "select /*ana.ok*/true is true",
    });
    const problem = await runRace(createFile(condition)).catch((error) => error);
    expect(problem.message.split(" ").at(-1)).toBe(suggestion);
    const corrected = condition.replace(/\/\*v\*\/[\w']+/, suggestion);
    expect(await renderRace(createFile(corrected))).toContain("good in all 3");
  },
);

test("a type error in a rule suggests a cast only for the placeholder whose type it names", async () => {
  const ana = "select 1.5::float8 as a, current_date as b;";
  const rule = "select round(/*ana.a*/1.0, 1) > 0, /*ana.b*/null is not null";
  await expect(runRace({ setup, ana, rule })).rejects.toThrow(
    /^function round[^/]*\/\*ana.a\*\/ has [^/]*\/\*ana.a\*\/1.0::numeric$/,
  );
});

const failureNote = "add limit 1. Otherwise the failure is real, and limit 1 would hide it.";
const untestedNote =
  'Note: POSSIBLY UNTESTED: no call changes a table that the rule "it is right" reads (u).';

test.for([
  ["select n > 0 from t order by id", failureNote],
  ["select n = 0 from t order by id", undefined],
  ["select id = 1 from t", undefined],
  ["select true from t where n = 11", "returned no row or null in 2 of 4 interleavings"],
  ["select coalesce((select true from t where n = 11), true)", undefined],
  ["select count(*) = 0 from v", untestedNote],
  ["select count(*) = 0 from t, u", undefined],
] as const)("the rule %s has the note: %s", async ([rule, note]) => {
  const text = await renderRace({
    setup: `${setup} create table u (n int); create view v as table u;`,
    ana: `begin; ${incrementSql(1)} commit;`,
    ben: "begin; update t set n = n * 10 + 10 where id = 1; commit;",
    rule,
  });
  expect(text.match(/^Note: .*/gm) ?? []).toEqual(note ? [expect.stringContaining(note)] : []);
});

test("if only the pass with overlapping writes reaches the run limit, after two preemptions, the race passes unless it is strict, and every report says so", async () => {
  const ana = [1, 1, 1].map(incrementSql).join(" ");
  const result = await runRace({ setup, ana }, 60);
  expect([isPassingRace(result), isPassingRace(result, true)]).toEqual([true, false]);
  const headline = "good in all 20 interleavings; overlapping writes were not fully checked\n";
  expect(renderRaceText(result, 110)).toContain(`committed   ${headline}`);
  expect(renderRaceText(result, 110, true)).toContain(`FAILED (--strict): ${headline}`);
  expect(result.levels[0]?.notes?.join()).toContain("Overlapping writes were not fully checked");
  expect(renderRacePage(result)).toContain("<title>Passed, but overlapping writes were not fully");
  expect(renderRacePage(result, true)).toContain("<title>Failed");
});

test.for([
  ["the first pass reaches the run limit", 1, "committed   NOT DECIDED"],
  ["the second pass finds a violation before the run limit", 4, "writes: BROKEN, not counted"],
] as const)("a race fails if %s", async ([, runsMax, verdict]) => {
  const ana = "insert into u select 1 where not exists (table u);";
  const file = {
    setup: "create table u (n int, id serial);",
    ana,
    rule: "select count(*) = 1 from u",
  };
  const result = await runRace(file, runsMax);
  const text = renderRaceText(result, 110);
  expect(text).toContain(verdict);
  expect(text).not.toContain("not fully checked");
  expect(isPassingRace(result)).toBe(false);
});
