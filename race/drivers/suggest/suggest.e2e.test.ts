import pg from "pg";
import { expect, onTestFinished, test } from "vitest";
import { includesNightly, nightly } from "../../../tests/support/nightly.ts";
import { expectNoRace } from "../../expect-no-race.ts";
import type { RaceCommandContext } from "../../front-ends/command-options.ts";
import { createRerunOptions, raceInput } from "../../front-ends/command-race.ts";
import type { RaceOptions } from "../../front-ends/functions/types.ts";
import { readInput } from "../../front-ends/race-input.ts";
import { createStatementSources } from "../../result/diagnosis/sources.ts";
import {
  createCommandRunner,
  createCounterFile,
  openBrieflyWatchedDatabase,
} from "../replay/command.testing.ts";
import {
  countedUpdate,
  createSuggester,
  getFixes,
  lostUpdate,
  withRetries,
  write,
} from "./suggest.testing.ts";
import { suggestFixes } from "./suggest-fixes.ts";

const runCommand = await createCommandRunner();

const suggest = createSuggester(runCommand);

test("each candidate for a lost update gets its verdict, and other advice is labelled as unverified", async () => {
  expect(
    await suggest(countedUpdate),
  ).toBe(`Candidate fixes for the failure at read committed, each raced with the same calls:
  FOR UPDATE       holds in all 8 interleavings
                   select n from counter for update  (race.sql:5)
                   because one call waits for a lock on counter
  repeatable read  holds, but 22 need a retry (serialization failure), out of 24 interleavings
                   because one call waits for a lock on counter or gets a serialization failure
  serializable     holds, but 22 need a retry (serialization failure), out of 24 interleavings
                   because one call waits for a lock on counter or gets a serialization failure
Note (FOR UPDATE): The lock was added wherever a call sends that query, with any values.
Unverified: Compute the new value in the UPDATE itself, or repeat the value that was read in its WHERE clause and check the row count.
`);
});

test("a fix that needs a retry still fails with --strict", async () => {
  const fixes = await suggest(countedUpdate, { strict: true });
  expect(fixes).toMatch(/repeatable read +still fails: .* in strict mode 22 need a retry/);
  expect(fixes).toMatch(/FOR UPDATE +holds in all/);
});

test.for([
  [{ runs: 4 }, "raise --runs"],
  ...nightly([{ preemptions: 1 }, "remove --preemptions"] as const),
] as const)(
  "with %j, a candidate is not decided, and names the next step",
  async ([flags, step]) => {
    expect(await suggest(withRetries(lostUpdate), flags)).toMatch(
      new RegExp(`repeatable read +not decided: .*\\n.*${step}\n +serializable +not decided`),
    );
  },
);

test.for([
  ...nightly("begin isolation level read committed; select n from counter;"),
  "begin; set transaction isolation level read uncommitted; select n from counter;",
])("a stronger level is not applicable after %s", async (start) => {
  expect(await suggest(createCounterFile(`${start} ${write} commit;`))).toMatch(
    /repeatable read +not applicable: .*own isolation level \(read committed\).*\n +serializable +not applicable/,
  );
});

test("FOR UPDATE is not applicable to an aggregate, although the rule holds when every call fails", async () => {
  const fixes = await suggest(
    countedUpdate.replaceAll("select n from", "select max(n) as n from"),
    { first: true },
  );
  expect(fixes).toMatch(/FOR UPDATE +not applicable: .*not allowed with aggregate functions/);
});

test("FOR UPDATE is added to the stale read of each call if the calls send different queries, and a level that fails after a serialization failure advises a retry", async () => {
  const fixes = await suggest(lostUpdate.replace("from counter;", "from counter limit 1;"));
  expect(fixes).toMatch(
    /FOR UPDATE +holds in all \d+ interleavings\n +select n from counter limit 1 for update.*\n +select n from counter for update/,
  );
  expect(fixes).toMatch(
    /serializable +still fails: the rule broke after a serialization failure; add a retry/,
  );
});

test.for([
  ["another table", "update members set seen = true where id = 1"],
  ["another row", "update tags set name = name where name = 'blue'"],
])(
  "a transaction that holds through a lock on %s gets a warning, after the unique index",
  async ([, lock]) => {
    const addTag = `${lock}; select count(*) as n from tags where name = 'red'; insert into tags select 'red' where /*n*/0 = 0;`;
    const fixes = await suggest(
      `-- setup
create table members as select 1 as id, false as seen; create table tags as select 'blue' as name;
-- transaction ana\n${addTag}\n-- transaction ben\n${addTag}`,
      { first: true },
    );
    expect(fixes).toMatch(/^Candidate.*\n.*add a unique index on tags \(name\)/);
    expect(fixes).toMatch(
      new RegExp(`read committed +holds.*\\n.*waits for a lock on \\w+\\n +${lock}\\n +WARNING`),
    );
  },
);

test("a candidate is not decided if it makes one call fail in every interleaving", async () => {
  const guard = "select 1 / (current_setting('transaction_isolation') <> 'serializable')::int;";
  expect(await suggest(countedUpdate.replace("commit;", `${guard} commit;`))).toMatch(
    /serializable +not decided: ana fails in every interleaving/,
  );
});

// The tokens of a saved finding are hidden in this way.
test("a token is hidden in a suggested statement, even where the statement is shortened", async () => {
  const token = "secret".repeat(30);
  const sql = lostUpdate.replaceAll("from counter;", `from counter where '${token}' <> '';`);
  let text = "";
  const print = (part: string) => {
    text += part;
  };
  const flags = { call: [], header: [], rule: [], restart: false, noSandbox: false };
  const options = { ...flags, levels: undefined, runs: 100, format: "text" } as const;
  const context: RaceCommandContext = {
    read: () => ({ ok: true, value: Buffer.from(sql) }),
    write: () => undefined,
    out: print,
    error: print,
    progress: () => undefined,
    width: 100,
  };
  const input = readInput("race.sql", options, context);
  await suggestFixes(await raceInput(input, options, context), {
    ...createRerunOptions(input, options, context),
    sources: createStatementSources(),
    hide: (part) => part.replaceAll(token, "(hidden)"),
    print,
  });
  expect(text).toContain("where '(hidden)' <> '' for update");
  expect(text).not.toContain("secret");
});

test("no fix is tried if the race passes, or if a serial order fails too", async () => {
  expect(await runCommand(lostUpdate.replace("n = 2", "n > 0"), { suggest: true })).toMatchObject({
    status: 0,
    out: expect.stringContaining("No fix was tried, because no interleaving failed."),
  });
  expect(await suggest(lostUpdate.replace("n = 2", "n = 3"))).toContain("serial order fails too");
});

test.for([{ expect: "race.json" }, { format: "json" }, { replay: "rc-a1" }] as const)(
  "--suggest is refused with %j",
  async (options) => {
    expect(await runCommand(lostUpdate, { suggest: true, ...options })).toEqual({
      status: 2,
      out: "",
      error: expect.stringContaining("cannot be combined with"),
    });
  },
);

/** Increments a counter with a named prepared statement, which outlives a race on a connection to the proxy. */
async function increment(pool: pg.Pool): Promise<true> {
  const db = await pool.connect();
  try {
    await db.query("begin");
    const read = { name: "read", text: "select n from counter where id = $1", values: [1] };
    const { rows } = await db.query(read);
    await db.query("update counter set n = $1", [rows[0].n + 1]);
    return true;
  } finally {
    await db.query("commit").finally(() => db.release());
  }
}

const counterRace: RaceOptions = {
  schema: "create table counter (id int, n int); insert into counter values (1, 0)",
  calls: { ana: increment, ben: increment },
  rule: async (db, results) =>
    (await db.query("table counter")).rows[0].n === Object.values(results).filter(Boolean).length,
};

const getMessage = (options: RaceOptions) => expectNoRace(options).then(String, String);

test("expectNoRace still fails with suggest, and its message has the verdicts and the line of the read", async () => {
  const fixes = getFixes(await getMessage({ ...counterRace, suggest: true }));
  expect(fixes).toMatch(/repeatable read +holds, but \d+ need a retry/);
  expect(fixes).toMatch(
    /FOR UPDATE +holds in all.*\n.*id = 1 for update +\(.*suggest.e2e.test.ts:\d+\)/,
  );
});

test("the proxy adds FOR UPDATE to a statement that is already prepared, and leaves no fix behind for the next race", async () => {
  const database = await openBrieflyWatchedDatabase();
  const pool = new pg.Pool({ connectionString: database.url });
  onTestFinished(() => pool.end());
  const incrementAtOnce = () => pool.query("update counter set n = n + 1").then(Boolean);
  const calls = {
    ana: () => increment(pool),
    ben: includesNightly ? () => increment(pool) : incrementAtOnce,
  };
  const message = await getMessage({ ...counterRace, database, calls, suggest: true });
  expect(getFixes(message)).toMatch(/repeatable read +holds, but \d+ need a retry/);
  expect(getFixes(message)).toMatch(/FOR UPDATE +holds in all/);
  expect(message).toContain((await getMessage({ ...counterRace, database, calls })).trimEnd());
});
