import { afterAll, describe, expect, test } from "vitest";
import * as evenly from "../index.ts";

const { add, edit, entries, members, orThrow, pay, remove, undo } = evenly;

const ledger = orThrow(await evenly.open({ memory: true, exactNames: true, decimalMark: "," }));
afterAll(ledger.close);

let count = 0;
const at = "2026-10-03T09:00:00.000Z";
const now = () => ({ at, seed: `call ${count++}` });
const newId = () => `00000000-0000-4000-8000-${String(count++).padStart(12, "0")}`;
const [ann, bea, cy] = [newId(), newId(), newId()];
const everyone = [
  { id: ann, name: "Ann" },
  { id: bea, name: "Bea" },
  { id: cy, name: "Cy" },
];
const tea = { title: "Tea", amount: "30 EUR", paid: "Ann", for: "Bea=2x,Cy" };
const repayment = { from: "Bea", to: "Ann", amount: "5 EUR" };

async function createGroup(name = "Flat", people = everyone) {
  const group = newId();
  orThrow(await evenly.record(ledger, { groups: [{ id: group, name, members: people }] }));
  const read = async (selector: string | number) => {
    const [entry] = orThrow(await entries(ledger, { group, only: [selector] }));
    if (entry === undefined) throw new Error(`no entry ${selector}`);
    return entry;
  };
  return { group, read };
}

const failure = (code: string, place?: string) => ({ problem: { code, ...(place && { place }) } });
const toTexts = (parts: evenly.Entry["parts"]) => parts.map((it) => `${it.name} ${it.text}`);

describe("entries", () => {
  test.each([
    ["an expense", (group: string) => add(ledger, { group, ...tea }, now())],
    ["a payment", (group: string) => pay(ledger, { group, ...repayment }, now())],
  ])("lists %s under one id through an edit, a removal and undos", async (_, create) => {
    const { group, read } = await createGroup();
    orThrow(await create(group));
    const { id, form, total } = await read(1);
    const steps = [
      [() => edit(ledger, { ...form, amount: "60 EUR" }, now()), 6000n, false],
      [() => remove(ledger, { group, entry: "3" }, now()), 6000n, true],
      [() => undo(ledger, { group, entry: "#4" }, now()), 6000n, false],
      [() => undo(ledger, { group }, now()), total.minor, false],
      [() => undo(ledger, { group }, now()), total.minor, true],
    ] as const;
    for (const [write, minor, isRemoved] of steps) {
      const number = orThrow(await write()).entries.at(-1)?.number;
      expect(orThrow(await entries(ledger, { group }))).toMatchObject([
        { id, number, isRemoved, total: { minor } },
      ]);
    }
    const subjects: string[] = [];
    await evenly.consume(ledger, { consumer: group }, async (events) => {
      for (const { payload } of events.filter((event) => event.group === group))
        subjects.push(...[payload["expense"] ?? payload["settlement"] ?? []].flat().map(String));
    });
    expect(new Set(subjects).size).toBeGreaterThan(1);
    const only = [...subjects, 1, 2, 3, "4", 5];
    const selected = orThrow(await entries(ledger, { group, only }));
    expect(selected.map((entry) => entry.id)).toEqual(only.map(() => id));
  });

  test("returns 20 entries by default, and nothing for an empty group or selection", async () => {
    const { group } = await createGroup();
    expect(orThrow(await entries(ledger, { group }))).toEqual([]);
    await recordPayments(group, Array.from({ length: 21 }, newId));
    const page = orThrow(await entries(ledger, { group }));
    expect(page).toHaveLength(20);
    const rest = orThrow(await entries(ledger, { group, after: page.at(-1)?.id }));
    expect(rest).toMatchObject([{ number: 1, kind: "payment", title: null }]);
    expect(orThrow(await entries(ledger, { group, only: [] }))).toEqual([]);
  });

  test("does not find an entry of another group", async () => {
    const [one, other] = [await createGroup(), await createGroup()];
    orThrow(await add(ledger, { group: one.group, ...tea }, now()));
    const { id } = await one.read(1);
    for (const query of [{ only: [id] }, { after: id }, { only: [1] }, { after: "Tea" }]) {
      const result = await entries(ledger, { group: other.group, ...query });
      expect(result).toMatchObject(failure("no_entry"));
    }
  });

  test("rejects an id that an expense and a payment share, and accepts their numbers", async () => {
    const { group, read } = await createGroup();
    orThrow(await add(ledger, { group, ...tea }, now()));
    const { id } = await read(1);
    await recordPayments(group, [id]);
    expect(await entries(ledger, { group, after: id })).toMatchObject(failure("ambiguous", id));
    expect(orThrow(await entries(ledger, { group, after: "2" }))).toMatchObject([{ title: "Tea" }]);
  });

  test.each([
    [{ limit: 0 }, "limit"],
    [{ limit: 101 }, "limit"],
    [{ limit: 1.5 }, "limit"],
    [{ after: 4 }, "after"],
    [{ only: "1" }, "only"],
    [{ only: [null] }, "only"],
    [{ only: Array(101).fill(1) }, "only"],
    [{ only: [1], limit: 1 }, "only"],
    [{ group: undefined }, "group"],
  ])("rejects the query %#", async (query, place) => {
    const result = await entries(ledger, { group: "Flat", ...query } as never);
    expect(result).toMatchObject(failure("shape", place));
  });
});

describe("edit with a form", () => {
  const euros = (minor: bigint) => ({ currency: "EUR", minor });
  const exact = { paid: "Ann=10,Bea", for: "Bea=12,Cy" };

  test.each([
    [{}, { amount: "60 EUR" }, "Ann 60.00 EUR, Bea 40.00 EUR, Cy 20.00 EUR"],
    [{}, { total: euros(6000n) }, "Ann 60.00 EUR, Bea 40.00 EUR, Cy 20.00 EUR"],
    [{}, { paid: "Cy", for: "Ann" }, "Cy 30.00 EUR, Ann 30.00 EUR"],
    [{}, { total: 1, amount: "3" }, "Ann 3.00 EUR, Bea 2.00 EUR, Cy 1.00 EUR"],
    [
      exact,
      {
        total: euros(900n),
        paidBy: [{ member: cy, minor: 900n }],
        split: { mode: "exact", amounts: [{ member: ann, minor: "900" }] },
      },
      "Cy 9.00 EUR, Ann 9.00 EUR",
    ],
    [exact, { amount: "60 EUR" }, "payer_sum"],
    [exact, { amount: "3000 JPY", paid: "Ann" }, "exact_sum"],
    [{}, { paidBy: [{ member: bea, minor: 5n }] }, "payer_sum"],
    [{}, { split: { mode: "equal", among: [newId()] } }, "unknown_member"],
    [{}, { total: euros(0n) }, "amount"],
    [{}, { total: { currency: "ABC", minor: 5n } }, "unknown_currency"],
    [{}, { total: "60 EUR" }, "shape"],
    [{}, { total: { currency: "EUR", minor: 2n ** 63n } }, "shape"],
    [{}, { paidBy: "Ann" }, "shape"],
    [{}, { split: null }, "shape"],
  ])("applies or rejects the changes %#", async (original, changes, expected) => {
    const { group, read } = await createGroup();
    orThrow(await add(ledger, { group, ...tea, ...original }, now()));
    const edited = await edit(ledger, { ...(await read(1)).form, ...changes } as never, now());
    const { payers, shares } = await read(1);
    const outcome = edited.ok ? toTexts([...payers, ...shares]).join(", ") : edited.problem.code;
    expect(outcome).toBe(expected);
  });

  test("takes integers as strings, and names the library's field if payers are missing", async () => {
    const { group, read } = await createGroup();
    orThrow(await add(ledger, { group, ...tea, ...exact }, now()));
    const changes = {
      total: { currency: "EUR", minor: "100" },
      for: [{ name: "Cy", share: "2x" }],
    };
    expect(await edit(ledger, { ...(await read(1)).form, ...changes }, now())).toMatchObject({
      problem: { message: expect.stringContaining("with `paid`") },
    });
  });

  test("rejects a stale form, a removed entry's form, and a split for a payment", async () => {
    const { group, read } = await createGroup();
    orThrow(await pay(ledger, { group, ...repayment }, now()));
    const { form } = await read(1);
    const split = { mode: "equal", among: [ann] } as const;
    expect(await edit(ledger, { ...form, split }, now())).toMatchObject(failure("no_expense"));
    orThrow(await remove(ledger, { group, entry: form.entry }, now()));
    expect(await edit(ledger, form, now())).toMatchObject(failure("undone_already"));
    expect(await edit(ledger, (await read(1)).form, now())).toMatchObject(failure("taken_back"));
  });

  test("saves the unchanged form of a write-off for which the balances show no debt", async () => {
    const { group, read } = await createGroup();
    const writeOff = { group, creditor: "Ann", debtor: "Bea", amount: "1 EUR", force: true };
    orThrow(await evenly.forgive(ledger, writeOff, now()));
    expect(orThrow(await edit(ledger, (await read(1)).form, now())).warnings).toEqual([]);
  });
});

describe("members", () => {
  test("lists a new group's members, including one who left, but not one whose addition was undone", async () => {
    const created = await evenly.addPeople(
      ledger,
      { group: "New", members: ["Eli", "Dev"] },
      now(),
    );
    const group = orThrow(created).groupId ?? "";
    orThrow(await evenly.leave(ledger, { group, member: "Eli", date: "2026-10-01" }, now()));
    orThrow(await evenly.addPeople(ledger, { group, members: ["Typo"] }, now()));
    orThrow(await undo(ledger, { group }, now()));
    expect(orThrow(await members(ledger, { group: "New" }))).toMatchObject([
      { group, groupName: "New", name: "Dev", left: null, balances: [] },
      { group, groupName: "New", name: "Eli", left: "2026-10-01", balances: [] },
    ]);
  });

  test("lists one member's groups by name, with the balances that are not zero", async () => {
    const user = { id: newId(), name: "Zoe" };
    const trip = (await createGroup("Trip", [...everyone, user])).group;
    const club = (await createGroup("Club", [...everyone, user])).group;
    for (const [group, amount, from, to] of [
      [trip, "700 JPY", "Ann", "Zoe"],
      [trip, "5 EUR", "Zoe", "Ann"],
      [club, "2 EUR", "Zoe", "Bea"],
      [club, "2 EUR", "Bea", "Zoe"],
    ] as const)
      orThrow(await pay(ledger, { group, amount, from, to }, now()));
    const common = { member: user.id, name: "Zoe", left: null };
    const balances = [
      { currency: "EUR", minor: 500n, text: "5.00 EUR" },
      { currency: "JPY", minor: -700n, text: "-700 JPY" },
    ];
    expect(orThrow(await members(ledger, { member: user.id }))).toEqual([
      { group: club, groupName: "Club", ...common, balances: [] },
      { group: trip, groupName: "Trip", ...common, balances },
    ]);
    expect(orThrow(await members(ledger, { member: newId() }))).toEqual([]);
  });

  test.each([[{}], [{ group: "Flat", member: ann }], [{ member: "Ann" }], [null]])(
    "rejects the query %j",
    async (query) => {
      expect(await members(ledger, query as never)).toMatchObject(failure("shape"));
    },
  );
});

test("each write returns its group's id, and its entries as log has them, also in a retry", async () => {
  const { group } = await createGroup("Results");
  const rates = { into: "JPY", rates: ["EUR=100"] };
  for (const [name, fields] of [
    ["add", tea],
    ["edit", { entry: "1", amount: "60 EUR" }],
    ["edit", { entry: "Tea", title: "Coffee" }],
    ["pay", repayment],
    ["edit", { entry: "6", amount: "6 EUR" }],
    ["remove", { entry: "8" }],
    ["undo", { entry: "9" }],
    ["forgive", { creditor: "Ann", debtor: "Cy", amount: "1 EUR" }],
    ["undo", { entry: "Coffee" }],
    ["settle", { rates }],
    ["undo", {}],
    ["addPeople", { members: ["Di"] }],
    ["rename", { to: "Renamed" }],
    ["leave", { member: "Di" }],
  ] as const) {
    const readLog = async () => orThrow(await evenly.log(ledger, { group }))[0]?.entries ?? [];
    const [before, options] = [await readLog(), now()];
    const write = () => Reflect.get(evenly, name as string)(ledger, { group, ...fields }, options);
    const result = orThrow<evenly.WriteResult>(await write());
    expect(result.groupId, name).toBe(group);
    expect(result.entries, name).toEqual((await readLog()).toReversed().slice(before.length));
    expect(orThrow(await write()), name).toEqual(result);
  }
});

async function recordPayments(group: string, ids: readonly string[]): Promise<void> {
  const payment = { at, group, date: "2026-10-03", from: ann, to: bea };
  const events = ids.map(
    (settlement): evenly.Event => ({
      type: "settlement.recorded",
      id: newId(),
      settlement,
      amount: { currency: "EUR", minor: 100n },
      ...payment,
    }),
  );
  orThrow(await evenly.record(ledger, { events }));
  orThrow(await evenly.deliver(ledger, now()));
}
