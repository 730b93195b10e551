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

describe("exports of Spliit", () => {
  const heading =
    '"Date","Description","Category","Currency","Cost","Original cost","Original currency","Conversion rate","Is Reimbursement","Split mode","Ann ","Bea","Carl"';
  const row = (cost: string, cells: string, kind = '"No","Evenly"') =>
    `${heading}\n"2026-10-01","'=Fuel","Gas/Fuel","EUR","${cost}","99.00","USD","0.91",${kind},${cells}`;
  const uneven = '"No","Unevenly – By shares"';

  test.each([
    [
      "an even split",
      row("90.00", "30,-30,-30"),
      "Ann 90.00 EUR for Ann 30.00 EUR, Bea 30.00 EUR, Carl 30.00 EUR",
    ],
    [
      "shares that cancel out",
      row("90.00", "-15,45,-30", uneven),
      "Bea 90.00 EUR for Ann 15.00 EUR, Bea 45.00 EUR, Carl 30.00 EUR",
    ],
    [
      "a payer without a share",
      row("9.00", "-4.5,-4.5,0"),
      "Carl 9.00 EUR for Ann 4.50 EUR, Bea 4.50 EUR",
    ],
    ["a payer alone", row("9.00", "0,9,0"), "Bea 9.00 EUR for Bea 9.00 EUR"],
    [
      "income",
      row("-9.00", "3,-3,3"),
      "Bea -9.00 EUR for Ann -3.00 EUR, Bea -3.00 EUR, Carl -3.00 EUR",
    ],
    [
      "shares rounded one by one",
      row("10.00", "3.33,-3.33,-3.33"),
      "Ann 10.00 EUR for Ann 3.34 EUR, Bea 3.33 EUR, Carl 3.33 EUR",
    ],
    [
      "an even split with stale weights",
      row("9.00", "6,-3,0"),
      "Ann 9.00 EUR for Ann 4.50 EUR, Bea 4.50 EUR",
    ],
  ])("%s is read from the shares and their signs", (_, text, expected) => {
    expect(told(text)).toEqual([`2026-10-01 =Fuel: ${expected}`]);
  });

  test("a reimbursement whose payer is ambiguous is refused until a Paid by column names them", () => {
    const text = row("30.00", "-30,0,0", '"Yes","Evenly"');
    expect(told(text)[1]).toBe(
      'a.csv: row 2: this Spliit export does not say who paid: add a column "Paid by" and enter Bea or Carl in this row',
    );
    expect(told(`${text.replace("\n", ",Paid by\n")},carl`)).toEqual([
      "2026-10-01 Carl paid Ann 30.00 EUR",
    ]);
  });

  test.each([
    [
      "30,-30,-10",
      "the shares in this Spliit export add up to 70.00 EUR instead of the cost, 90.00",
    ],
    ["30,30,-30", "marks the one payer by the sign"],
  ])("the cells %s are refused", (cells, message) => {
    expect(told(row("90.00", cells))[1]).toContain(message);
  });
});

describe("exchanges in evenly's tables", () => {
  const heading = "Date,Description,Category,Cost,Currency,Paid by,Ann,Bea,Entry ID\n";
  const yen = "2026-10-07,300 JPY for 1.83 EUR,Exchange,300,JPY,Ann,300,-300,";
  const euros = "2026-10-07,300 JPY for 1.83 EUR,Exchange,1.83,EUR,Bea,-1.83,1.83,";

  test("two rows in any order, or the single row of an older table, are one exchange", () => {
    expect(told(`${heading}${euros}a\n${yen}a`)).toEqual(["exchange"]);
    expect(told(`${heading}${yen}\n${euros}`)).toEqual(["exchange"]);
    expect(told(heading + yen)).toEqual(["exchange"]);
  });

  test.each([`${yen}a`, euros])("half of an exchange is refused: %s", (row) => {
    expect(told(heading + row)[1]).toContain("an exchange needs two rows");
  });
});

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

  test("an expense called Total balance is not taken for the total", () => {
    expect(told(`${heading}2026-10-04,Total balance,General,4,EUR,2,-2`)).toEqual([
      "2026-10-04 Total balance: Ann 4.00 EUR for Ann 2.00 EUR, Bea 2.00 EUR",
    ]);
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
