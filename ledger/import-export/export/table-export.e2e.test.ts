import type { Event } from "@receipts/formats/ledger/events.ts";
import { encodeEvents } from "@receipts/formats/ledger/events.ts";
import { expect, test } from "vitest";
import { runEvenlyWith } from "../../testing/evenly.ts";
import {
  ANN,
  BEA,
  CAL,
  deletion,
  eventsFile,
  exchange,
  expense,
  id,
  memberAmount,
  settlement,
  writeOff,
} from "../../testing/event-fixtures.ts";
import { useSharedLedgers } from "../../testing/shared-ledgers.testing.ts";

const ledgers = useSharedLedgers();

async function createRunner() {
  const ledger = await ledgers.fresh();
  return async (args: string, files: Readonly<Record<string, string>> = {}) => {
    const inputFiles = Object.entries(files).map(([name, text]) => ({ name, text }));
    const services = { open: async () => ledger, files: inputFiles };
    const { status, out, err } = await runEvenlyWith(services, [...args.split(" "), "--data", "d"]);
    if (status !== 0) throw new Error(err);
    return out;
  };
}

/**
 * Builds an events file with every kind of entry, and with text that a spreadsheet or a comma-separated list could
 * misread.
 */
function buildAllEntryKinds() {
  const boat: Event = {
    ...expense({ event: id("e1"), expense: id("1"), minor: 1000n }),
    title: '=SUM("a, b")',
    paidBy: [memberAmount(ANN, 600n), memberAmount(BEA, 400n)],
  };
  const events: readonly Event[] = [
    boat,
    expense({ event: id("e2"), expense: id("2"), minor: -500n }),
    expense({ event: id("e3"), expense: id("3"), minor: 1000n, currency: "JPY", payer: CAL }),
    expense({ event: id("e4"), expense: id("4"), minor: 700n, among: [ANN] }),
    expense({ event: id("e5"), expense: id("5"), minor: 900n }),
    deletion(id("e6"), id("5"), 1),
    settlement(id("6"), { event: id("e7"), minor: 100n }),
    writeOff(id("7"), { event: id("e8"), minor: 60n }),
    exchange(id("8"), { event: id("e9"), minor: 300n, currency: "JPY", into: "EUR" }),
  ];
  const file = eventsFile(...events);
  const [group] = file.groups;
  const members = (group?.members ?? []).map((member) =>
    member.id === BEA ? { ...member, name: "-Bea 4.00, jr" } : member,
  );
  return encodeEvents({
    ...file,
    schema: "evenly.events/2",
    groups: [{ id: group?.id ?? "", name: "Trip", members }],
  });
}

function withoutIds(table: string): string {
  return table.replaceAll(/,[0-9a-f-]{36}\r/g, "\r");
}

test("an exported table has one row per unreversed entry and one column per member, and can be imported without loss", async () => {
  const runOnSource = await createRunner();
  await runOnSource("apply e.json", { "e.json": buildAllEntryKinds() });
  const table = await runOnSource("export --to table");
  expect(
    withoutIds(table).replaceAll("\r\n", "\n"),
  ).toBe(`Date,Description,Category,Cost,Currency,Paid by,"'-Bea 4.00, jr",Ann,Cal,Entry ID
2026-10-03,"'=SUM(""a, b"")",Expense,10.00,EUR,"'-Bea 4.00, jr 4.00, Ann 6.00",0.67,2.66,-3.33
2026-10-03,Supper,Expense,-5.00,EUR,Ann,1.67,-3.33,1.66
2026-10-03,Supper,Expense,1000,JPY,Cal,-333,-334,667
2026-10-03,Supper,Expense,7.00,EUR,Ann,0.00,0.00,0.00
2026-10-05,"'-Bea 4.00, jr paid Ann",Payment,1.00,EUR,"'-Bea 4.00, jr",1.00,-1.00,0.00
2026-10-06,"'-Bea 4.00, jr was forgiven by Ann",Forgiven,0.60,EUR,"'-Bea 4.00, jr",0.60,-0.60,0.00
2026-10-07,300 JPY for 174.00 EUR,Exchange,300,JPY,"'-Bea 4.00, jr",300,-300,0
2026-10-07,300 JPY for 174.00 EUR,Exchange,174.00,EUR,Ann,-174.00,174.00,0.00
`);
  const runOnCopy = await createRunner();
  await runOnCopy("import t.csv --group Trip", { "t.csv": table });
  expect(withoutIds(await runOnCopy("export --to table"))).toBe(withoutIds(table));
  expect(table).toContain(`,-3.33,${id("1")}\r\n`);
  const sorted = (text: string) => text.split("\n").sort();
  for (const command of ["balances", "paid"]) {
    expect(sorted(await runOnCopy(command))).toEqual(sorted(await runOnSource(command)));
  }
  expect(await runOnSource("import t.csv --group Trip", { "t.csv": table })).toMatch(
    /^Trip: 0 new entries/,
  );
});
