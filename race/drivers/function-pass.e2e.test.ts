import pg from "pg";
import { afterAll, expect, onTestFinished, test } from "vitest";
import { startServer } from "../database/start-server.ts";
import { raceCalls } from "../front-ends/functions/race-calls.ts";
import { decodeResult, encodeResult } from "../result/stored-result.ts";
import { renderRaceText } from "../result/text/text.ts";
import { createCommandRunner, openBrieflyWatchedDatabase } from "./replay/command.testing.ts";

const server = await startServer();
afterAll(() => server.stop());
const runCommand = await createCommandRunner();

const failure = "with a pause inside a function: BROKEN";
const tables = `create table inbox as select 'one' as body; create table archive (body text); create table runs (n int);`;
const copy = "insert into archive table inbox";
const move = `${copy}; delete from inbox;`;
const safeMove = "with moved as (delete from inbox returning *) insert into archive table moved;";
const receive = "insert into inbox values ('two')";

function define(body: string, returns = "void"): string {
  return `create function file_away() returns ${returns} language plpgsql as $$ ${body} $$;`;
}

function race(setup: string, call = "select file_away()", options = {}) {
  const file = `-- setup\n${tables}\n${setup}\n-- transaction ana\n${call};\n-- transaction ben\n${receive};`;
  return runCommand(file, { levels: ["read committed"], ...options });
}

test.for([
  ["a function", define(`begin ${move} end`), undefined, "file_away"],
  [
    "a SQL function",
    `create function file_away() returns void language sql as $$ ${move} $$;`,
    undefined,
    "file_away",
  ],
  [
    "a procedure",
    `create procedure file_away() language plpgsql as $$ begin ${copy}; commit; delete from inbox; end $$;`,
    "call file_away()",
    "file_away",
  ],
  [
    "a trigger",
    `${define(`begin ${move} return null; end`, "trigger")} create trigger t after insert on runs execute function file_away();`,
    "insert into runs values (1)",
    "file_away",
  ],
  ["a do block", "", `do $$ begin ${move} end $$`, "the do block"],
])(
  "%s that copies and then deletes fails, and its schedule replays",
  async ([, setup = "", call, place]) => {
    const { status, out } = await race(setup, call);
    expect(status).toBe(1);
    expect(out).toContain(failure);
    expect(out).toContain(`pauses in ${place} before: `);
    expect(out).not.toContain("as one step");
    const replay = /--replay (rc\.of-\S+)/.exec(out)?.[1];
    expect((await race(setup, call, { replay })).out).toMatch(/^The replayed .* fails/);
  },
);

test.for([
  [
    "declare",
    "declare a int := (select count(*) from inbox); b int := (select count(*) from inbox); begin return b - a; end",
  ],
  [
    "elsif",
    "begin if (select count(*) from inbox) = 2 then return 0; elsif (select count(*) from inbox) = 1 then return 0; end if; return 1; end",
  ],
])("a function whose second read is in %s fails", async ([, body = ""]) => {
  expect((await race(define(body, "int"))).out).toContain(failure);
});

test("a procedure's last write can overlap with another", async () => {
  const file = `-- setup\n${tables}
create procedure claim() language plpgsql as $$ begin insert into runs select 1 where not exists (table runs); end $$;
-- transaction ana\ncall claim();\n-- transaction ben\ncall claim();`;
  expect((await runCommand(file, { levels: ["read committed"] })).out).toContain(failure);
});

test.for([
  ["moves the rows in one statement", `begin ${safeMove} insert into runs values (1); end`],
  ["locks the table against readers", `begin lock inbox; ${move} end`],
])("a function that %s passes without a note", async ([, body = ""]) => {
  const { status, out } = await race(define(body));
  expect(status).toBe(0);
  expect(out).not.toContain("Note:");
});

test.for([
  [
    "begin atomic",
    `create function file_away() returns void language sql begin atomic ${move} end;`,
    {},
  ],
  [
    "a long loop",
    define("begin for i in 1..12 loop insert into runs values (i); end loop; end"),
    {},
  ],
  ["a race without preemptions", define(`begin ${move} end`), { preemptions: 0 }],
] as const)("a function keeps its note in %s", async ([, setup, options]) => {
  const { status, out } = await race(setup, undefined, options);
  expect(status).toBe(0);
  expect(out).toContain("Note: The function file_away ran as one step");
});

test("a do block whose text an audit trigger logs passes, and keeps its note", async () => {
  const audit = `${define("begin insert into archive values (current_query()); return null; end", "trigger")}
    create trigger audit after insert on runs execute function file_away();`;
  const { status, out } = await race(audit, "do $$ begin insert into runs values (1); end $$");
  expect(out).toMatch(/the calls notice the pauses.* --ignore-table/);
  expect(out).toContain("ana sends a query text that runs several statements as one step");
  expect(status).toBe(0);
});

test("a bug in such a do block is found if the audit table is ignored", async () => {
  const audit = `create table audit (query text);
    ${define("begin insert into audit values (current_query()); return null; end", "trigger")}
    create trigger audit after insert on archive execute function file_away();`;
  const { out } = await race(audit, `do $$ begin ${move} end $$`, { ignoreTable: ["audit"] });
  expect(out).toContain(failure);
});

test("pauses change neither found, row_count nor the line of an error", async () => {
  const schema = `${tables} ${define(
    `declare n int; place text; begin
    insert into runs values (1), (2);
    insert into archive values (found);
    delete from runs where false;
    if exists (table runs) and not found then insert into archive values ('not found'), ('twice'); end if;
    get diagnostics n = row_count;
    insert into runs values (1 / (n - 2));
    exception when division_by_zero then get stacked diagnostics place = pg_exception_context; return place;
    end`,
    "text",
  )}`;
  const results = new Set<string>();
  const ana = async (pool: pg.Pool) =>
    void results.add((await pool.query("select file_away() as place")).rows[0].place);
  const { race } = await raceCalls(server.directory, {
    schema,
    calls: { ana, ben: (pool) => pool.query(receive) },
    rule: () => true,
  });
  expect(race.levels[0]?.notes ?? []).toEqual([]);
  expect([...results]).toEqual([expect.stringContaining("file_away() line 7 at SQL statement")]);
});

test.for([false, true])(
  "a query text fails with its own results (proxy: %s)",
  async (usesProxy) => {
    const database = usesProxy ? await openBrieflyWatchedDatabase() : undefined;
    const own =
      database && new pg.Pool({ connectionString: database.url }).on("error", () => undefined);
    onTestFinished(() => own?.end());
    const tags = new Set<string>();
    const ana = async (pool: pg.Pool) => {
      const results = [await (own ?? pool).query(move)].flat();
      tags.add(results.map(({ command }) => command).join());
    };
    const ben = (pool: pg.Pool) => (own ?? pool).query(receive).then(() => "ok");
    const options = { schema: tables, calls: { ana, ben }, ...(database && { database }) };
    const { race } = await raceCalls(server.directory, options);
    expect(renderRaceText(race, 100)).toContain("pauses in the query text before:");
    expect([...tags]).toEqual(["INSERT,DELETE"]);
    expect(decodeResult(encodeResult(race)).levels[0]?.overlap?.undecidedCode).toBe(
      "function_pass",
    );
  },
);

test("an ID generator and a function that no call runs add no run", async () => {
  const countRuns = async (setup: string, id: string) => {
    let runs = 0;
    const insert = (pool: pg.Pool) => pool.query(`insert into runs values (${id})`);
    const schema = `${tables} create sequence ids; ${setup}`;
    await raceCalls(server.directory, {
      schema,
      calls: { ana: insert, ben: insert },
      rule: () => ++runs > 0,
    });
    return runs;
  };
  const generator = `create function next_id() returns int language plpgsql as $$
    declare n int; begin select nextval('ids') into n; select n * 2 into n; return n; end $$;`;
  expect(await countRuns(`${generator} ${define(`begin ${move} end`)}`, "next_id()")).toBe(
    await countRuns("", "nextval('ids')"),
  );
});
