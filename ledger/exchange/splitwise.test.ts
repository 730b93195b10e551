import { savedText } from "@receipts/formats/tables/saved-text.ts";
import { describe, expect, test } from "vitest";
import { importWords } from "../report/import-words.ts";
import { amountText } from "../report/words.ts";
import { paid, splitwiseExports } from "../testing/splitwise-exports.ts";
import type { Hints } from "./read-splitwise.ts";
import { readSplitwise } from "./read-splitwise.ts";
import type { Part } from "./splitwise-entry.ts";

/** What a file says, a line for each entry: who paid, and for whom. */
function told(octets: Uint8Array | string, hints: Hints & { readonly encoding?: string } = {}) {
  const saved = savedText(Buffer.from(octets), hints.encoding);
  if (!saved.ok) return [saved.why];
  const read = readSplitwise(saved.text, hints);
  if (!read.ok) return importWords("a.csv", read.problem).split("\n");
  const { entries } = read.value;
  const people = read.value.people.map((name) => name.normalize());
  return entries.flatMap((entry) => {
    const { day, title, currency } = entry;
    if (entry.kind === "payment") {
      return entry.transfers.map(
        ({ from, to, amount }) =>
          `${day} ${people[from]} paid ${people[to]} ${amountText(amount, currency)}`,
      );
    }
    if (entry.kind !== "expense") return [entry.kind];
    const parts = (all: readonly Part[]) =>
      all
        .map(({ person, amount }) => `${people[person]} ${amountText(amount, currency)}`)
        .sort()
        .join(", ");
    return [`${day} ${title}: ${parts(entry.paid)} for ${parts(entry.used)}`];
  });
}

describe("exports of Splitwise", () => {
  test.each(splitwiseExports)("%s", (_name, text, lines) => {
    expect(told(text)).toEqual(lines);
    expect(told(`\ufeff${text.replaceAll("\n", "\r\n")}`)).toEqual(lines);
    expect(told(Buffer.from(`\ufeff${text}`, "utf16le"))).toEqual(lines);
  });

  const heading = "Date,Description,Category,Cost,Currency,Ann,Bea\n";
  test.each([
    ["10/4/2026,A,General,10.00,EUR,5.00,-5.00", "is an ambiguous date: pass --dates day-first"],
    [
      "10/14/2026,A,General,10.00,EUR,5.00,-5.00\n14/10/2026,A,General,10.00,EUR,5.00,-5.00",
      '"14/10/2026" is day-first but "10/14/2026" is month-first',
    ],
    [
      '2026-10-04,A,General,"2,000",EUR,"1,000","-1,000"',
      '"2,000" is ambiguous (thousands or decimal separator)',
    ],
    ["2026-10-04,A,,,EUR,5.00,-5.00", "the row has no category and no cost"],
  ])("%s is not guessed", (rows, words) => {
    expect(told(`${heading}${rows}\n`).join("\n")).toContain(words);
  });

  test("what the file leaves open can be said", () => {
    const row = "10/4/2026,A,General,10.00,EUR,5.00,-5.00";
    expect(told(heading + row, { dates: "month" })[0]).toMatch(/^2026-10-04 /);
    expect(told(heading + row, { dates: "day" })[0]).toMatch(/^2026-04-10 /);
  });

  test("in a language that nobody knows here, a payment is not taken for an expense", () => {
    const text = `日付,説明,カテゴリ,金額,通貨,Ann,Bea\n2026-10-03,ありがとう,支払,4.00,EUR,-4.00,4.00\n`;
    expect(told(text)[1]).toContain('payment category, such as --payments "支払"');
    expect(told(text, { payments: "支払" })).toEqual([paid]);
    expect(told(text, { payments: "none" })).toEqual([
      "2026-10-03 ありがとう: Bea 4.00 EUR for Ann 4.00 EUR",
    ]);
  });

  test("our own tables say who paid, in any letter case and with accents apart", () => {
    const text = `Date,Description,Category,Cost,Currency,Paid by,Åsa,Bea
2026-10-01,Boat,Expense,10.00,EUR,"Åsa 6.00, Bea 4.00",1.00,-1.00
2026-10-03,Bea paid Åsa,Payment,4.00,EUR,Bea,-4.00,4.00
`;
    const lines = [
      "2026-10-01 Boat: Bea 4.00 EUR, Åsa 6.00 EUR for Bea 5.00 EUR, Åsa 5.00 EUR",
      "2026-10-03 Bea paid Åsa 4.00 EUR",
    ];
    expect(told(text)).toEqual(lines);
    const [heading = ""] = text.split("\n", 1);
    const shouted = text.replace(heading, heading.toUpperCase()).replace("Payment", "payment");
    expect(told(shouted).map((line) => line.toLowerCase())).toEqual(
      lines.map((line) => line.toLowerCase()),
    );
    expect(told(text.normalize("NFD"))).toEqual(lines);
    expect(told(text.replace("10.00", ""))[1]).toContain('row 2: "" is not a valid amount');
  });
});
