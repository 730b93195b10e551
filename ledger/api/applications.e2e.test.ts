import { beforeAll, describe, expect, test } from "vitest";
import * as evenly from "../index.ts";
import { registerDatabase } from "../operations/base/result.ts";
import { useSharedLedgers } from "../testing/shared-ledgers.testing.ts";
import type { Ledger, Result } from "../types.ts";

const { add, addPeople, orThrow } = evenly;

const ledgers = useSharedLedgers();
const ledger: Ledger = { close: async () => undefined };
const exact: Ledger = { ...ledger };
const at = "2026-03-01T12:00:00.000Z";
const preview = { at, seed: "preview", preview: true };
const group = "Office 12";
const order = { title: "Order 42", amount: "30 EUR", paid: "user-7", for: "user-42" };

beforeAll(async () => {
  const database = await ledgers.fresh();
  registerDatabase(ledger, database, { exactNames: false });
  registerDatabase(exact, database);
  for (const name of [group, "Secret North", "Secret South"]) {
    const members = ["user-7", "user-42", "Jonas"];
    orThrow(await addPeople(ledger, { group: name, members }, { at, seed: name }));
    orThrow(await add(ledger, { group: name, ...order }, { at, seed: name }));
  }
});

function call(name: string, ...args: readonly unknown[]): Promise<Result<unknown>> {
  return Reflect.get(evenly, name)(...args);
}

const failure = (code: string) => ({ ok: false, problem: { code } });
const date = "2026-02-01";

/** A valid input, besides the group, for each function that looks one up. */
const inputs = Object.entries({
  add: { ...order, title: "Tea", date },
  pay: { from: "user-42", to: "user-7", amount: "1", date },
  forgive: { creditor: "user-7", debtor: "user-42", amount: "1", date },
  settle: { by: "user-42", rates: { into: "EUR", rates: [] }, date },
  edit: { ...order, entry: "Order 42", title: "Tea", date },
  remove: { entry: "Order 42" },
  undo: { entry: "Order 42" },
  rename: { member: "user-42", to: "Kit" },
  leave: { member: "Jonas", date },
  why: { member: "user-42" },
  log: {},
  balances: { asOf: date },
  settleUp: {},
});

describe.each(inputs)("%s", (name, fields) => {
  const input = { group, ...fields };

  test("rejects the prefix of an identifier in every field", async () => {
    orThrow(await call(name, exact, input, preview));
    for (const [key, value] of Object.entries(input).filter(([, it]) => /[14]2$/.test(`${it}`))) {
      const shortened = { ...input, [key]: `${value}`.slice(0, -1) };
      expect(await call(name, ledger, shortened, preview), key).toMatchObject(
        failure("unknown_name"),
      );
    }
  });

  test("accepts another prefix, unless the ledger requires exact names", async () => {
    orThrow(await call(name, ledger, { ...input, group: "Off" }, preview));
    expect(await call(name, exact, { ...input, group: "Off" }, preview)).toMatchObject(
      failure("unknown_name"),
    );
  });

  test("names no other group in a problem", async () => {
    for (const text of ["Sec", "Secert Norht", "Unknown", "", undefined]) {
      const result = await call(name, ledger, { ...input, group: text }, preview);
      expect(result.ok ? text : result.problem.message.match(/Secret|Office/)?.[0]).toBeUndefined();
    }
  });
});

test.each([...inputs, ["addPeople", { members: ["Kit"] }] as const])(
  "%s reports a field of the wrong type",
  async (name, fields) => {
    const input = { group, ...fields };
    for (const place of Object.keys(input)) {
      for (const value of [4.5, true, {}, [4], [null], new Date(at)]) {
        expect(await call(name, ledger, { ...input, [place]: value }, preview)).toMatchObject({
          problem: { code: "shape", place },
        });
      }
      for (const value of [null, undefined, 4n, []])
        expect(await call(name, ledger, { ...input, [place]: value }, preview)).toHaveProperty(
          "ok",
        );
    }
  },
);

test.each([[null], [4], [[]]])("every function reports the argument %j", async (value) => {
  const names = [
    ...inputs.map(([name]) => name),
    "addPeople",
    "record",
    "deliver",
    "consume",
    "rebuild",
  ];
  for (const name of names)
    expect(await call(name, ledger, value, preview), name).toMatchObject(failure("shape"));
  for (const name of ["open", "migrate", "readEvents"])
    expect(await call(name, value), name).toMatchObject(failure("shape"));
  expect(await call("add", ledger, { group, ...order }, value)).toMatchObject(failure("shape"));
});

test("a numeric entry, a numeric seed and a null date are accepted", async () => {
  const input = { group, entry: 1, amount: "5", date: null };
  expect(await call("edit", ledger, input, { ...preview, seed: 7 })).toMatchObject({ ok: true });
});

test("prefixes of a group, a title and a member are reported as guesses", async () => {
  const edited = await evenly.edit(
    ledger,
    { group: "Off", entry: "Ord", for: "Jo=2x,user-7" },
    preview,
  );
  expect(orThrow(edited).guesses).toEqual([
    { typed: "Off", name: group },
    { typed: "Ord", name: "Order 42" },
    { typed: "Jo", name: "Jonas" },
  ]);
});

test.each([
  { group: "OFFICE 12", members: ["Kit"] },
  { group, members: ["JONAS"] },
])("with exact names, addPeople rejects a name in another case: %j", async (input) => {
  expect(await addPeople(exact, input, preview)).toMatchObject(failure("name_taken"));
});

test.each([
  ["balances", {}],
  ["balances", { asOf: "2026-03-01" }],
  ["settleUp", {}],
])("%s with %j returns one group, by its name or id", async (name, options) => {
  const id = orThrow(await evenly.log(ledger, { group }))[0]?.group;
  const all = orThrow(await call(name, ledger, options)) as readonly { group: string }[];
  const expected = all.filter((each) => each.group === id);
  expect(expected).not.toEqual([]);
  for (const text of [group, id])
    expect(orThrow(await call(name, exact, { ...options, group: text }))).toEqual(expected);
});

test.each([16, 17])(
  "with %i open balances, payments have a warning only if the plan is greedy",
  async (length) => {
    const input = { group: `Club ${length}` };
    const options = { at, seed: input.group };
    const members = Array.from({ length }, (_, index) => `m${index}`);
    orThrow(await addPeople(ledger, { ...input, members }, options));
    orThrow(await add(ledger, { ...input, title: "Hall", amount: "90 EUR", paid: "m0" }, options));
    const expected = length > 16 ? expect.stringContaining("the plan may change") : undefined;
    expect(orThrow(await evenly.settleUp(ledger, input))[0]?.warning).toEqual(expected);
    expect(
      orThrow(await evenly.settle(ledger, { ...input, by: "m1" }, options)).warnings[0],
    ).toEqual(expected);
  },
);
