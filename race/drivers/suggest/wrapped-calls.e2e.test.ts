import pg from "pg";
import { expect, onTestFinished, test } from "vitest";
import { includesNightly, nightly } from "../../../tests/support/nightly.ts";
import { expectNoRace } from "../../expect-no-race.ts";
import type { RaceOptions } from "../../front-ends/functions/types.ts";
import { openBrieflyWatchedDatabase } from "../replay/command.testing.ts";

type Call = (pool: pg.Pool) => Promise<boolean>;

const schema = "create table t (n int primary key); insert into t values (0)";

/** No increment is lost, and every call that returns has made one. */
const rule: NonNullable<RaceOptions["rule"]> = async (db, results) =>
  (await db.query("select sum(n)::int from t")).rows[0].sum ===
  Object.values(results).filter(Boolean).length;

/** Reads in autocommit mode, and then runs `statements` on another connection, as an ORM may. `$1` is the new value. */
function createCall(...statements: readonly string[]): Call {
  return async (pool) => {
    const client = await pool.connect();
    try {
      const read = { name: "read", text: "select n from t where n >= $1", values: [0] };
      const { rows } = await pool.query(read);
      for (const text of statements) {
        const sent = client.query(text, text.includes("$1") ? [rows[0].n + 1] : []);
        await (text.endsWith("-- caught") ? sent.catch(() => undefined) : sent);
      }
      return true;
    } catch (error) {
      await client.query("rollback");
      throw error;
    } finally {
      client.release();
    }
  };
}

const increment: Call = (pool) => pool.query("update t set n = n + 1").then(Boolean);

/**
 * Returns the verdicts of the candidates that wrap two calls. By default, the second call is an increment, except in
 * the nightly run. With `proxy`, the calls share one pool.
 */
async function suggest(
  client: string,
  call: Call,
  other = includesNightly ? call : increment,
): Promise<string> {
  const database = client === "proxy" ? await openBrieflyWatchedDatabase() : undefined;
  const pool = database && new pg.Pool({ connectionString: database.url });
  onTestFinished(() => pool?.end());
  const bind = (each: Call) => (racePool: pg.Pool) => each(pool ?? racePool);
  const options = {
    schema,
    rule,
    calls: { ana: bind(call), ben: bind(other) },
    first: true,
    suggest: true,
  };
  const race = expectNoRace({ ...options, ...(database && { database }) });
  const message = await race.then(String, String);
  return message.slice(message.indexOf("With each call in one transaction"));
}

const write = "update t set n = $1";
const duplicate = "insert into t select n from t -- caught";
const fixed =
  /committed +still fails\n +FOR UPDATE +holds in all.*read +holds, but \d+ need a retry.*able +holds, but/s;

const cases = {
  "an inner ROLLBACK undoes only the inner transaction": [
    [write, "begin", "update t set n = 50", "rollback"],
    fixed,
  ],
  "a caught error in autocommit mode makes the fix not applicable": [
    [write, duplicate],
    /serializable +not applicable: ana catches error 23505/,
  ],
  "the client's own transaction on another connection joins it": [
    ["begin", write, "commit"],
    fixed,
  ],
  "a COMMIT after an error undoes the inner transaction": [
    [write, "begin", "update t set n = 50", duplicate, "commit"],
    fixed,
  ],
  "the client's savepoints work": [
    ["begin", write, "savepoint a", duplicate, "rollback to a", "release a", "commit"],
    fixed,
  ],
  "a caught serialization failure fails the call": [[`${write} -- caught`], fixed],
  "a missing object of the session makes the fix not applicable": [
    [write, "begin", "execute prepared_at_connect -- caught", "rollback"],
    /serializable +not applicable: \w+ gets error 26000/,
  ],
  "the client's own isolation level makes the fix not applicable": [
    ["begin", "set transaction isolation level read committed", write, "commit"],
    /serializable +not applicable: \w+ gives its own transaction a level/,
  ],
} as const;

// CI runs the first two cases, and the test of cursors wraps a call through the proxy.
const rows = Object.entries(cases).flatMap(([title, [statements, expected]], index) =>
  ["proxy", "pool"].flatMap((client) => {
    const row = { client, title, statements, expected };
    return index < 2 && client === "pool" ? [row] : nightly(row);
  }),
);

/** Increments in its own transaction after an autocommit read, and gives up quietly if two attempts fail. */
const retryInside: Call = async (pool) => {
  const { rows } = await pool.query("select n from t");
  const client = await pool.connect();
  let isDone = false;
  for (let attempt = 0; attempt < 2 && !isDone; attempt += 1) {
    await client.query("begin");
    isDone = await client.query(write, [rows[0].n + 1]).then(Boolean, () => false);
    await client.query(isDone ? "commit" : "rollback");
  }
  client.release();
  return isDone;
};

test.for(["pool", ...nightly("proxy")])(
  "a wrapped call (%s) needs a retry although it has caught the serialization failure of its own transaction",
  async (client) => {
    expect(await suggest(client, retryInside, retryInside)).toMatch(fixed);
  },
);

/** Reads through a server-side cursor, as Django's `iterator()` does. psycopg 3 also describes the cursor. */
function createCursorCall(describes: boolean): Call {
  return async (pool) => {
    const client = await pool.connect();
    try {
      await client.query("declare c no scroll cursor with hold for select n from t");
      if (describes) await describeCursor(client);
      const { rows } = await client.query("fetch forward 100 from c");
      await client.query("close c");
      await client.query(write, [rows[0].n + 1]);
      return true;
    } finally {
      client.release();
    }
  };
}

function describeCursor(client: pg.PoolClient): Promise<void> {
  return new Promise((handleReadyForQuery, handleError) => {
    const submit = (connection: pg.Connection) => {
      connection.describe({ type: "P", name: "c" }, false);
      connection.sync();
    };
    client.query({ submit, handleRowDescription: () => {}, handleReadyForQuery, handleError });
  });
}

test.for([true, ...nightly(false)])(
  "a call with a server-side cursor can be wrapped (described: %s)",
  async (describes) => {
    const call = createCursorCall(describes);
    expect(await suggest("proxy", call)).toMatch(
      /committed +still fails\n.*read +holds, but \d+ need a retry/s,
    );
  },
);

test.for(rows)("in a wrapped call ($client), $title", async ({ client, statements, expected }) => {
  expect(await suggest(client, createCall(...statements))).toMatch(expected);
});

test("calls that use only a view are also tried in one transaction", async () => {
  const call = createCall(write);
  const race = expectNoRace({
    schema: "create table base as select 0 as n; create view t as select n from base",
    rule,
    calls: { ana: call, ben: increment },
    first: true,
    suggest: true,
  });
  await expect(race).rejects.toThrow(fixed);
});
