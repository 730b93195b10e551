import { renderBalances } from "@receipts/astro/views/book/balance-table.ts";
import { createEnglishText } from "@receipts/astro/views/book/english.ts";
import { renderJournalTable } from "@receipts/astro/views/book/journal-table.ts";
import { selectGroups } from "@receipts/astro/views/book/select.ts";
import { renderVerifyReport } from "@receipts/astro/views/book/verify-report.ts";
import { minorSchema } from "@receipts/formats/ledger/minor.ts";
import { decodeLedgerSnapshot } from "@receipts/formats/ledger/snapshot.ts";
import { type Verification, verificationSchema } from "@receipts/formats/ledger/verification.ts";
import { renderHtml } from "@receipts/markup/html.ts";
import type { Markup } from "@receipts/markup/markup.ts";
import { expect, test } from "vitest";
import { runLedgerCommand } from "../../site/workers/ledger-commands.ts";

const toId = (number: number) => `00000000-0000-7000-8000-${String(number).padStart(12, "0")}`;
const [group, ann, bea] = [toId(1), toId(2), toId(3)];
const members = [
  { id: ann, name: "Ann" },
  { id: bea, name: "Bea" },
];
/** The file has no `replay` seed. */
const events = JSON.stringify({
  schema: "evenly.events/1",
  groups: [{ id: group, name: "Tour", members }],
  events: ["USD", "JPY", "KWD"].map((currency, index) => ({
    type: "expense.created",
    id: toId(10 + index),
    at: "2027-01-04T10:00:00.000Z",
    group,
    expense: toId(20 + index),
    version: 1,
    date: "2027-01-04",
    title: "Hall",
    total: { currency, minor: "123456" },
    paidBy: [{ member: ann, minor: "123456" }],
    split: { mode: "equal", among: [bea] },
  })),
});

async function verify() {
  const args = "verify-ledger --events e.json --book book.json --result report.json".split(" ");
  const request = { args, files: [{ name: "e.json", text: events }] };
  const { files, stderr } = await runLedgerCommand(
    request,
    async () => undefined,
    () => undefined,
  );
  const read = (name: string) =>
    files.find((file) => file.name === name)?.text ?? expect.unreachable(stderr);
  return { book: read("book.json"), report: read("report.json") };
}

const outputs = await verify();
const snapshot = decodeLedgerSnapshot(outputs.book);
const clean = verificationSchema.parse(JSON.parse(outputs.report));
const messages = createEnglishText((name) => name);
const toText = (view: Markup) => renderHtml(view).replaceAll(/(?:<[^>]*>)+/g, " ");

test("the in-memory ledger of --events gives the same book in every execution", async () => {
  expect(await verify()).toEqual(outputs);
});

test("the balances have each currency's own decimals", () => {
  const text = toText(
    selectGroups(snapshot, undefined).map((it) => renderBalances(snapshot, it, messages)),
  );
  for (const row of ["Ann 1,234.56 USD", "Bea −123,456 JPY", "Bea −123.456 KWD"])
    expect(text).toContain(row);
});

test.for([
  ["Ann", "Bea"],
  ["émile", "Zoë"],
  ["Zoë", "美咲"],
])("the balances list %s before %s, whatever their ids are", (names) => {
  for (const [first = "", second = ""] of [names, names.toReversed()]) {
    const renamed = [
      { member: ann, name: first },
      { member: bea, name: second },
    ];
    const text = toText(
      snapshot.groups.map((it) => renderBalances(snapshot, { ...it, members: renamed }, messages)),
    );
    expect(text).toMatch(new RegExp(`Currency ${names[0]} .* ${names[1]} `));
  }
});

test.for([
  ["EXPENSE", 1n, "Expense", "paid"],
  ["EXPENSE", -1n, "Refund", "received"],
  ["EXPENSE_REVERSAL", -1n, "Expense reversal", "paid"],
  ["EXPENSE_REVERSAL", 1n, "Refund reversal", "received"],
] as const)(
  "a journal of kind %s whose payer's sign is %s is labelled %s",
  ([kind, sign, heading, type]) => {
    const book = snapshot.groups[0] ?? expect.unreachable();
    const journals = book.journals.map((journal) => ({
      ...journal,
      kind,
      postings: journal.postings.map((posting) => ({
        ...posting,
        minor: minorSchema.parse(String(sign * posting.minor)),
      })),
    }));
    const options = {
      snapshot,
      group: book,
      messages,
      showsKeys: false,
      caption: "",
      remarks: () => [],
    };
    expect(toText(renderJournalTable(journals, options))).toMatch(
      new RegExp(`${heading} +· Hall.* Ann ${type} 1,234.56`),
    );
  },
);

test("a group that the book lacks fails with the location and the book's groups", () => {
  expect(() => selectGroups(snapshot, "Flat", "a.mdx:3")).toThrow(
    "a.mdx:3: the book has no group Flat. Its groups: Tour",
  );
});

const drift = {
  driftedBalances: [{ group, member: ann, currency: "USD", projected: 5n, computed: 123456n }],
};
const lost = [{ group, sequence: 2, digest: "a".repeat(64), found: null }];

test.for<[string, Partial<Verification>, boolean, string]>([
  ["no finding", {}, true, "No findings"],
  ["a drifted balance", drift, true, "member Ann currency USD stored 0.05 from postings 1,234.56"],
  ["a drifted balance and no book", drift, false, "stored 5 minor units"],
  ["only a lost anchor", { anchor: { heads: 1, lost } }, true, "no longer contains 1 journal 2"],
])("the report of a verification with %s says so", ([name, findings, hasBook, expected]) => {
  const options = { messages, snapshot: hasBook ? snapshot : undefined, renderCount: () => "1" };
  const text = toText(renderVerifyReport({ ...clean, ...findings }, options));
  expect(text).toContain(expected);
  expect(text.includes("No findings")).toBe(name === "no finding");
});
