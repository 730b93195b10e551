import pg from "pg";
import { expect, test } from "vitest";
import { nightly } from "../../../tests/support/nightly.ts";
import { expectNoRace } from "../../expect-no-race.ts";
import type { RaceOptions } from "./types.ts";

/**
 * These tests cover mistakes in a user's test that, if undetected, would make it pass wrongly or fail with a confusing
 * message.
 */

const schema =
  "create table products (id int primary key, stock int not null); insert into products values (1, 5)";
const decrementStock = (pool: pg.Pool) => pool.query("update products set stock = stock - 1");
const rule = () => true;
const calls = { ana: decrementStock, ben: decrementStock };

test.each<readonly [string, Partial<RaceOptions>, string]>([
  [
    "a call that fails in every interleaving",
    { calls: { ana: decrementStock, ben: (pool) => pool.query("update product set stock = 0") } },
    '"ben" fails in every interleaving, so nothing was tested: relation "product" does not exist',
  ],
  [
    "a call that creates its own pool instead of using the one it is given",
    { calls: { ana: decrementStock, ben: () => new pg.Pool() } },
    '"ben" sent no statements to the pool it was given, so nothing was tested. Check that it uses that pool and returns its promise.',
  ],
  [
    "calls that send no statement, even when the rule fails too",
    { calls: { ana: () => "bought", ben: () => "bought" }, rule: () => false },
    '"ana" sent no statements to the pool it was given, so nothing was tested. Check that it uses that pool and returns its promise.',
  ],
  [
    "a syntax error in the schema",
    { schema: `${schema};\n  create tabel orders (buyer text);` },
    'Schema setup failed on line 2, "create tabel orders (buyer text);": syntax error at or near "tabel"',
  ],
  [
    "a file path passed as the schema instead of SQL text",
    { schema: "schema.sql" },
    'Schema setup failed on line 1, "schema.sql": syntax error at or near "schema"',
  ],
  [
    "a bad row in the schema's COPY data",
    { schema: "create table t (n int);\ncopy t from stdin;\n1\ntwo\n\\.\n" },
    'Schema setup failed on line 4, "two": invalid input syntax for type integer: "two"',
  ],
  [
    "a call that leaves its transaction open",
    {
      calls: {
        ana: decrementStock,
        ben: (pool) => pool.query("begin; select 1 from products; table products"),
      },
    },
    '"ben" returned with a transaction still open. Commit or roll back on every path, on the client that sent BEGIN.',
  ],
  [
    "an expected error that would match every exception",
    { expectedErrors: [""] },
    "The option expectedErrors must be an array of error classes, regular expressions and non-empty strings, but has ''.",
  ],
  [
    "a conflict that would match every object",
    { conflicts: [{}] },
    'The option conflicts must be a list of specific results, but {} would match a success too. Name a part of the result, such as "stale" or { status: 409 }.',
  ],
  [
    "a predicate as a conflict",
    { conflicts: [() => true] },
    "The option conflicts must be a list of results, but [Function (anonymous)] is no class. Use a class, an object, a string or a pattern.",
  ],
  ...nightly<readonly [string, Partial<RaceOptions>, string]>([
    "a migration that never releases its client",
    { schema: async (pool: pg.Pool) => (await pool.connect()).query(schema) },
    "The schema function has returned, but has not released its client after 10 s. Call client.release() before it returns.",
  ]),
  ["a single call", { calls: { ana: decrementStock } }, "A race needs at least two calls."],
])("expectNoRace throws a clear error for %s", async (_, mistake, message) => {
  const thrown = await expectNoRace({ schema, calls, rule, ...mistake }).catch((error) => error);
  expect(thrown).toBeInstanceOf(Error);
  expect(thrown.message).toBe(message);
  expect(Object.keys(thrown)).not.toContain("line");
});

test("a race with an invalid schema does not affect the next race", async () => {
  await expect(expectNoRace({ schema: "oops", calls })).rejects.toThrow("Schema setup failed");
  expect((await expectNoRace({ schema, calls })).orders).toBe("2");
});

test("a migration that fails before it releases its client rejects with its own error", async () => {
  const migrate = async (pool: pg.Pool) => (await pool.connect()).query("table missing");
  await expect(expectNoRace({ schema: migrate, calls })).rejects.toThrow(
    '"missing" does not exist',
  );
});
