import { expect, test, vi } from "vitest";
import * as evenly from "../index.ts";
import { getCode, now, tea, useServerLedgers } from "../testing/server-ledgers.testing.ts";

const { orThrow } = evenly;
const { setUp } = await useServerLedgers();
const group = "Flat";

/** Bea has left. Since then, earlier bills have made her owe Ann 5 EUR, and Ann owe her 2 USD. */
async function setUpFormerMember() {
  const { ledger } = await setUp();
  orThrow(await evenly.leave(ledger, { group, member: "Bea", date: "2026-09-02" }, now()));
  for (const bill of [tea, { ...tea, amount: "4 USD", paid: "Bea" }])
    orThrow(await evenly.add(ledger, { ...bill, date: "2026-09-01" }, now()));
  return ledger;
}

test("pay and forgive accept only what moves a former member's balance towards zero", async () => {
  const ledger = await setUpFormerMember();
  for (const [from, to, amount, code] of [
    ["Bea", "Ann", "1 EUR", "ok"],
    ["Bea", "Ann", "5 EUR", "ok"],
    ["Ann", "Bea", "2 USD", "ok"],
    ["Bea", "Ann", "5.01 EUR", "left"],
    ["Ann", "Bea", "2.01 USD", "left"],
    ["Ann", "Bea", "1 EUR", "left"],
    ["Bea", "Ann", "1 GBP", "left"],
  ] as const) {
    const options = { ...now(), preview: true };
    const results = [
      await evenly.pay(ledger, { group, from, to, amount }, options),
      await evenly.forgive(ledger, { group, debtor: from, creditor: to, amount }, options),
    ];
    expect(results.map(getCode), `${amount} from ${from}`).toEqual([code, code]);
  }
  expect(getCode(await evenly.add(ledger, { ...tea, paid: "Bea" }, now()))).toBe("left");
});

test("a former member's payment can be lowered, but not raised above the debt", async () => {
  const ledger = await setUpFormerMember();
  orThrow(await evenly.pay(ledger, { group, from: "Bea", to: "Ann", amount: "5 EUR" }, now()));
  const edit = async (amount: string) =>
    getCode(await evenly.edit(ledger, { group, entry: "3", amount }, now()));
  expect([await edit("6"), await edit("4")]).toEqual(["left", "ok"]);
});

test.for([
  ["in each currency", {}],
  ["in one currency", { rates: { into: "USD", rates: ["EUR=2"] } }],
] as const)("settle clears a former member's balances %s", async ([, input]) => {
  const ledger = await setUpFormerMember();
  orThrow(await evenly.settle(ledger, { group, ...input }, now()));
  expect(orThrow(await evenly.members(ledger, { group }))).toMatchObject([
    { balances: [] },
    { balances: [], left: "2026-09-02" },
  ]);
});

test("addPeople with the ids of members brings back a former one, and adds nobody", async () => {
  const ledger = await setUpFormerMember();
  const list = async () => orThrow(await evenly.members(ledger, { group }));
  const members = (await list()).map(({ member }) => member);
  orThrow(await evenly.addPeople(ledger, { group, members }, now()));
  expect(await list()).toMatchObject(members.map((member) => ({ member, left: null })));
});

test("members finds the group that a member has left, with as many statements for 10 groups as for one", async () => {
  const { ledger, client } = await setUp();
  const member = crypto.randomUUID();
  const groups = [..."ABCDEFGHIJ"].map((name) => ({
    id: crypto.randomUUID(),
    name,
    members: [{ id: member, name: "Cy" }],
  }));
  const query = vi.spyOn(client, "query");
  await client.query("begin");
  const list = async () => {
    query.mockClear();
    const found = orThrow(await evenly.members(await evenly.join(client), { member }));
    return {
      left: found.flatMap(({ groupName, left }) => (left ? groupName : [])),
      statements: query.mock.calls.length,
    };
  };
  orThrow(await evenly.record(ledger, { groups: groups.slice(0, 1) }));
  const { statements } = await list();
  orThrow(await evenly.record(ledger, { groups }));
  orThrow(await evenly.leave(ledger, { group: "C", member }, now()));
  expect(await list()).toEqual({ left: ["C"], statements });
});

test("a member who has just joined shares today's expense in any time zone, but no earlier one", async () => {
  const { ledger } = await setUp();
  const joining = { ...now(), at: "2026-10-05T00:30:00+09:00" };
  orThrow(await evenly.addPeople(ledger, { group, members: ["Cy"] }, joining));
  for (const [at, date, code] of [
    ["2026-10-04T16:30:00Z", undefined, "ok"],
    ["2026-10-04T16:30:00Z", "2026-10-04", "ok"],
    ["2026-10-04T16:30:00Z", "2026-10-03", "late_member"],
    ["2026-10-04T14:30:00Z", undefined, "late_member"],
  ] as const) {
    const result = await evenly.add(ledger, { ...tea, date }, { ...now(), at });
    expect(getCode(result), `${date} at ${at}`).toBe(code);
  }
});
