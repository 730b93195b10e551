import { randomUUID } from "node:crypto";
import type pg from "pg";
import { expect, test } from "vitest";
import { type Call, createJudge } from "./judge.testing.ts";

const judge = await createJudge();

class Entity {
  readonly #hidden: unknown;
  readonly reveal = () => this.#hidden;
  constructor(fields: object, hidden?: unknown) {
    Object.assign(this, fields);
    this.#hidden = hidden;
  }
}

class NewEntity extends Entity {}

const byFields = /^passes(?!.*writes and return value).*compared by its public fields/s;
const fails = /^fails.*BROKEN/s;
const tags = "create table tags (id serial, name text unique, at timestamptz default now())";
const addTag = "insert into tags (name) values ('red') on conflict do nothing returning *";

async function queryRow(pool: pg.Pool, text: string, ...values: unknown[]) {
  return (await pool.query(text, values)).rows[0];
}

function withChild(row: object): Entity {
  const parent = new Entity(row);
  return Object.assign(parent, { children: [new Entity({ ...row, parent })] });
}

test.for<[string, (row: object, isNew: boolean, pool: pg.Pool) => unknown, RegExp, boolean?]>([
  ["its row", (row) => new Entity(row), byFields],
  ["its row, in a list", (row) => ({ tags: [new Entity(row)] }), byFields],
  ["a child that refers back to it", withChild, byFields],
  ["its row, in a strict race", (row) => new Entity(row), fails, true],
  ["a wrong claim in a field", (row, isNew) => new Entity({ ...row, isNew }), fails],
  ["a wrong claim in its class", (row, isNew) => new (isNew ? NewEntity : Entity)(row), fails],
  [
    "no data, beside one with data",
    (row, isNew) => [new Entity(row), new Entity({}, isNew)],
    fails,
  ],
  ["the pool", (row, _, pool) => new Entity({ ...row, pool }), fails],
])(
  "a find-or-create is judged by its instance, which has %s",
  async ([, toValue, expected, strict = false]) => {
    const findOrCreate: Call = async (pool) => {
      const found = await queryRow(pool, "table tags");
      const row = found ?? (await queryRow(pool, addTag)) ?? (await queryRow(pool, "table tags"));
      return toValue(row, !found, pool);
    };
    expect(await judge(tags, findOrCreate, { strict })).toMatch(expected);
  },
);

test("an instance with a value that the call only wrote is compared by its fields", async () => {
  const add: Call = async (pool, name) => {
    await pool.query("select count(*) from tags");
    await pool.query("insert into tags (name) values ($1)", [name]);
    return new Entity({ name });
  };
  expect(await judge(tags, add)).toMatch(byFields);
});

test.for<[string, (n: number) => object]>([
  ["no public field", () => ({})],
  ["public constants", () => ({ kind: "ticket", ok: true, error: null })],
  ["a constant that equals the duplicate", () => ({ version: 2 })],
  ["the key that selects the row", () => ({ queue: "desk" })],
  ["the number in public", (n) => ({ n })],
])("a duplicate ticket number fails in an instance with %s", async ([, toFields]) => {
  const draw: Call = async (pool) => {
    await pool.query("update counters set n = n + 1 where queue = $1", ["desk"]);
    const { n } = await queryRow(pool, "select n from counters");
    return new Entity(toFields(n), n);
  };
  expect(await judge("create table counters as select 'desk' queue, 0 n", draw)).toMatch(fails);
});

test.for([
  ["$1", fails],
  ["coalesce(key, $1)", byFields],
] as const)(
  "an instance with a key that is set to %s must have the stored one",
  async ([value, expected]) => {
    const getKey: Call = async (pool) => {
      const user = await queryRow(pool, "table users");
      const update = `update users set key = ${value} returning *`;
      return new Entity(user.key ? user : await queryRow(pool, update, randomUUID()));
    };
    const schema =
      "create table users (id int primary key, key text); insert into users values (1)";
    expect(await judge(schema, getKey)).toMatch(expected);
  },
);
