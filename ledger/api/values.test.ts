import { afterAll, describe, expect, test } from "vitest";
import * as evenly from "../index.ts";
import type { DetailedEntry } from "../types.ts";

const { add, addPeople, edit, log, orThrow, settle } = evenly;

const ledger = orThrow(await evenly.open({ memory: true, exactNames: true, decimalMark: "." }));
afterAll(ledger.close);

let callCount = 0;
const now = () => ({ at: "2026-10-03T09:00:00.000Z", seed: `call ${callCount++}` });
const preview = () => ({ ...now(), preview: true });

const readLog = async (group: string) =>
  (orThrow(await log(ledger, { group }))[0]?.entries ?? []) as readonly DetailedEntry[];

function formatValues({ kind, isReversal, title, total, ...entry }: DetailedEntry): string {
  const [payers, shares] = [entry.payers, entry.shares].map((parts) =>
    parts.map(({ name, minor }) => `${name} ${minor}`).join(" + "),
  );
  const head = `${isReversal ? "reversed " : ""}${kind} ${title} ${total.minor} ${total.currency}`;
  return `${head}: ${payers} > ${shares}${entry.exchangedFor ? ` for ${entry.exchangedFor.text}` : ""}`;
}

describe("{ name }", () => {
  test.each(["Sam Lee, Jr.", "花子、太郎", "Ann,Bea", "Ann=2,Bea"])(
    "keeps %s whole in every list of people",
    async (name) => {
      const group = `With ${name}`;
      const rent = { group, title: "Rent", amount: "90 EUR" };
      const results = [
        await addPeople(ledger, { group, members: [{ name }, "Ann", "Bea"] }, now()),
        await add(ledger, { ...rent, paid: { name }, for: [{ name, share: "2x" }, "Bea"] }, now()),
        await edit(
          ledger,
          { group, entry: "Rent", paid: [{ name, share: "10" }, { name: "Bea" }] },
          now(),
        ),
        await settle(ledger, { group, by: [{ name }] }, now()),
      ];
      expect(results.flatMap((result) => orThrow(result).warnings)).toEqual([]);
      const amounts = (parts: DetailedEntry["parts"]) =>
        Object.fromEntries(parts.map((part) => [part.name, part.minor]));
      expect((await readLog(group)).map((it) => [amounts(it.payers), amounts(it.shares)])).toEqual([
        [{ [name]: 5000n }, { Bea: 5000n }],
        [
          { [name]: 1000n, Bea: 8000n },
          { [name]: 6000n, Bea: 3000n },
        ],
        [{ [name]: 9000n }, { [name]: 6000n, Bea: 3000n }],
      ]);
    },
  );

  test("is required if an array's item has a comma, but not for a single string or an amount", async () => {
    const group = "Split";
    const refused = { ok: false, problem: { message: expect.stringContaining("{ name }") } };
    const created = await addPeople(ledger, { group, members: ["Sam Lee, Jr.", "Cy"] }, now());
    expect(created).toMatchObject(refused);
    orThrow(await addPeople(ledger, { group, members: ["Ann", "Bea", "Cy"] }, now()));
    const rent = { group, title: "Rent", amount: "3000 EUR", paid: "Cy" };
    orThrow(await add(ledger, rent, now()));
    for (const [list, expected] of [
      [["Ann,Bea"], refused],
      ["Ann,Bea", { ok: true }],
      [["Ann", "Bea"], { ok: true }],
    ] as const) {
      const results = [
        await add(ledger, { ...rent, paid: list }, preview()),
        await add(ledger, { ...rent, for: list }, preview()),
        await edit(ledger, { group, entry: "Rent", for: list }, preview()),
        await settle(ledger, { group, by: list }, preview()),
      ];
      for (const result of results) expect(result).toMatchObject(expected);
    }
    const grouped = await add(ledger, { ...rent, for: ["Ann=1,000.50", "Bea"] }, preview());
    expect(orThrow(grouped).warnings).toEqual([]);
  });

  test.each([
    { name: 4 },
    { share: "2x" },
    { name: "Ann", shares: "2x" },
    { name: "Ann", share: 2 },
  ])("rejects %j", async (person) => {
    const input = { title: "Tea", amount: "4 EUR", paid: "Ann", for: [person] };
    // @ts-expect-error Untyped callers can pass any value.
    const added = await add(ledger, input, preview());
    expect(added).toMatchObject({ problem: { code: "shape", place: "for" } });
  });
});

test("log has the values of every kind of entry, and edit accepts them", async () => {
  const group = "Trip";
  const supper = { group, title: "Supper", amount: "12.50 EUR", paid: "Ann=10,Bea" };
  const refund = { group, title: "Refund", amount: "-3 EUR", paid: "Bea", for: "Ann=2x,Bea" };
  orThrow(await addPeople(ledger, { group, members: ["Ann", "Bea"] }, now()));
  orThrow(await add(ledger, supper, now()));
  orThrow(await add(ledger, refund, now()));

  for (const entry of await readLog(group)) {
    const [paid, shares] = [entry.payers, entry.shares].map((parts) =>
      parts.map(({ name, text }) => ({ name, share: text })),
    );
    const changes = { title: "Same", amount: entry.total.text, paid, for: shares };
    const edited = await edit(ledger, { group, entry: `${entry.number}`, ...changes }, preview());
    const toTexts = ({ parts }: evenly.Entry) => parts.map((it) => `${it.name} ${it.text}`).sort();
    expect(orThrow(edited).entries.map(toTexts)).toEqual([toTexts(entry)]);
  }

  orThrow(await evenly.remove(ledger, { group, entry: "Refund" }, now()));
  orThrow(await edit(ledger, { group, entry: "Supper", title: "Dinner" }, now()));
  orThrow(
    await evenly.forgive(ledger, { group, creditor: "Ann", debtor: "Bea", amount: "0.75" }, now()),
  );
  orThrow(await settle(ledger, { group, rates: { into: "JPY", rates: ["EUR=100"] } }, now()));
  orThrow(await evenly.undo(ledger, { group }, now()));
  expect((await readLog(group)).map(formatValues).toReversed()).toEqual([
    "expense Supper 1250 EUR: Ann 1000 + Bea 250 > Ann 625 + Bea 625",
    "expense Refund -300 EUR: Bea -300 > Ann -200 + Bea -100",
    "reversed expense Refund -300 EUR: Bea -300 > Ann -200 + Bea -100",
    "expense Dinner 1250 EUR: Ann 1000 + Bea 250 > Ann 625 + Bea 625",
    "write_off null 75 EUR: Bea 75 > Ann 75",
    "exchange null 300 EUR: Bea 300 > Ann 300 for 300 JPY",
    "payment null 300 JPY: Bea 300 > Ann 300",
    "reversed payment null 300 JPY: Bea 300 > Ann 300",
    "reversed exchange null 300 EUR: Bea 300 > Ann 300 for 300 JPY",
  ]);
});
