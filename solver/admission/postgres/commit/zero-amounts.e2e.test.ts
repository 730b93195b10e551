import { describe, expect, test } from "vitest";
import { createRulesFile, useTestServer } from "../database.testing.ts";
import type { AdmittedOperation } from "../index.ts";
import { openObservedTarget, settle } from "./paths.testing.ts";

const { createDatabase } = await useTestServer();

const schemaSql = `
create table accounts (account text primary key, balance numeric(9, 2), credit int default 0, state text default 'open');
insert into accounts values ('ann', 10, 0, 'open'), ('bo', 10, 0, 'open'), ('overdrawn', -5, 0, 'open'),
  ('unlimited', 10, null, 'open'), ('frozen', 10, 0, 'frozen'), ('closing', 10, 0, 'closing');
create table history (id text, account text, delta numeric)`;

const movement = { takes: ["source"], adds: ["target"], amount: "amount" };
const legs = [movement, { takes: ["third"], adds: ["target"], amount: "fee" }];
const operations = {
  pay: { ...movement, allowZero: true },
  split: { legs, allowZero: true },
  plain_pay: movement,
  plain_split: { legs },
};
const writes = ["insert into history select operation_id, account, delta from admitted"];

const pay = (source: string, target: string, amount = 0) => ({ source, target, amount });
const split = (third: string, target = "bo") => ({ ...pay("ann", target, 1), third, fee: 0 });

// biome-ignore format: one case per line.
const cases = [
  ["pay", pay("ann", "bo"), "^admitted$"],
  ["pay", pay("closing", "frozen"), "^admitted$"],
  ["pay", pay("overdrawn", "bo"), "^admitted$"],
  ["pay", pay("unlimited", "bo"), "^admitted$"],
  ["pay", pay("frozen", "bo"), '"sends on frozen"'],
  ["pay", pay("ann", "closing"), '"receives on closing"'],
  ["pay", pay("frozen", "frozen"), '"sends on frozen"'],
  ["pay", pay("ann", "bo", -1), '"amount at least 0"'],
  ["pay", pay("ann", "nobody"), "^inconclusive"],
  ["split", split("frozen"), '"sends on frozen"'],
  ["split", split("frozen", "frozen"), '"sends on frozen"'],
  ["plain_split", split("frozen"), "^admitted$"],
  ["plain_split", { ...split("bo"), amount: 0 }, '"an amount above 0"'],
  ["plain_pay", pay("ann", "bo"), '"amount above 0"'],
] as const;

describe.for([
  ["the row", ""],
  ["the input", " and input is not null"],
] as const)("with conditions on %s", ([, more]) => {
  const conditions = {
    sends: { sql: `state <> 'frozen'${more}`, on: "takes" },
    receives: { sql: `state <> 'closing'${more}`, on: "adds" },
  };

  test.for([
    ["a guarded write", "", 0, ["statement"]],
    ["a transaction", "", 0, ["transaction"]],
    ["the loop", "", 1, ["transaction", "loop"]],
    ["a transaction, one at a time", " + (select 0 * count(*) from history)", 0, ["transaction"]],
    [
      "the loop, one at a time",
      " + (select 0 * count(*) from history)",
      1,
      ["transaction", "loop"],
    ],
  ] as const)(
    "allowZero admits zero amounts, and tests each leg on its side, in %s",
    async ([, subquery, loopedBatches, expectedPaths]) => {
      const db = await createDatabase(schemaSql);
      const limits = { credit: { atLeast: { sql: `-credit${subquery}` } } };
      const rules = { operations, conditions, limits, writes };
      const { target, paths } = await openObservedTarget(db.url, { rules, scale: 2 });
      const isPlainTransaction = expectedPaths.at(-1) === "transaction";
      const settleCase = async (index: number, [operation, input]: (typeof cases)[number]) => {
        // A writer remembers its misses, and would then choose another path.
        const writer = target.guardedWriter && {
          ...target.guardedWriter,
          skips: { remaining: 0, next: 0 },
          loopedBatches,
        };
        const guardedWriter = isPlainTransaction ? undefined : writer;
        // A single operation never takes the loop.
        const other = { id: `other${index}`, operation: "pay", input: pay("bo", "ann") };
        const batch = [{ id: `o${index}`, operation, input }, other];
        return (await settle({ ...target, guardedWriter }, batch))[0];
      };
      for (const [index, each] of cases.entries()) {
        expect(await settleCase(index, each), JSON.stringify(each)).toMatch(new RegExp(each[2]));
        if (index === 0) expect(paths).toEqual(expectedPaths);
      }
      expect(await settleCase(0, cases[0])).toBe("already applied");
      expect(await db.sql("select account, delta from history where id = 'o0' order by 1")).toEqual(
        [
          ["ann", "0.00"],
          ["bo", "0.00"],
        ],
      );
      expect(await db.readBalances()).toMatchObject({ ann: "9.00", bo: "11.00", frozen: "10.00" });
    },
  );
});

test("an operation with zero amounts creates its rows, and reaches the callback with its legs", async () => {
  const db = await createDatabase();
  const seen: AdmittedOperation[] = [];
  const { submit } = await db.open({
    sources: [createRulesFile({ operations, newKeys: 5 })],
    details: true,
    write: (admitted) => seen.push(...admitted),
  });
  const { balances } = await submit({ id: "a", operation: "pay", input: pay("ann", "new") });
  expect(balances).toEqual({ ann: "200", new: "5" });
  expect(await db.readBalances()).toMatchObject({ ann: "200", new: "5" });
  const leg = (key: string, before: string) => ({
    key,
    keyParts: [key],
    delta: "0",
    before,
    after: before,
  });
  const input = { ...pay("ann", "new"), amount: "0" };
  expect(seen).toStrictEqual([
    { id: "a", operation: "pay", input, legs: [leg("ann", "200"), leg("new", "5")] },
  ]);
});

test("the command recognizes a retry after its operation has gained allowZero", async () => {
  const db = await createDatabase();
  const admit = async (allowZero: boolean) => {
    const transfer = { ...movement, notes: ["memo"], allowZero };
    const files = {
      "rules.json": createRulesFile({ operations: { transfer } }).text,
      "batch.csv": "id,source,target,amount,memo\nrent,ann,bo,10,May\nfree,ann,bo,0,\n",
    };
    const { admitted, database } = JSON.parse((await db.admit(files, { format: "json" })).stdout);
    return [admitted, database.alreadyApplied];
  };
  expect(await admit(false)).toEqual([["rent"], []]);
  expect(await admit(true)).toEqual([["free"], ["rent"]]);
  expect(await admit(true)).toEqual([[], ["rent", "free"]]);
});
