import { describe, expect, test } from "vitest";
import { formatMoney } from "../messages/problem-messages.ts";
import { appExports } from "../testing/app-exports.ts";
import { runEvenlyWith } from "../testing/evenly.ts";
import type { PersonAmount } from "./import-entry.ts";
import { readExport } from "./read-export.ts";

const { Tricount: tricount, Cospend: cospend, IHateMoney: ihatemoney } = appExports;
const { "Settle Up": settleUp, "Spliit Cloud": spliitCloud } = appExports;

/** Returns one line per entry, which says who paid and for whom. */
function summarize(text: string, currency?: string): readonly string[] {
  const parsed = readExport(text, { currency });
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.error));
  const { people, entries } = parsed.value;
  return entries.map((entry) => {
    const format = (amounts: readonly PersonAmount[]) =>
      amounts
        .map(({ person, amount }) => `${people[person]} ${formatMoney(amount, entry.currency)}`)
        .sort()
        .join(", ")
        .replaceAll(" EUR", "");
    if (entry.kind === "expense")
      return `${entry.day} ${entry.title}: ${format(entry.paid)} for ${format(entry.owed)}`;
    if (entry.kind !== "payment") return entry.kind;
    const payments = entry.transfers.map(
      ({ from, to, amount }) => `${people[from]} paid ${format([{ person: to, amount }])}`,
    );
    return `${entry.day} ${payments.join(", ")}`;
  });
}

function runImport(text: string, ...flags: readonly string[]) {
  const args = ["import", "a.csv", "--group", "Trip", ...flags];
  return runEvenlyWith({ files: [{ name: "a.csv", text }] }, args);
}

const expectedEntries = {
  Tricount: [
    "2026-10-13 Bed & breakfast: Ann 1,290.00 for Ann 430.00, Bea 430.00, Carl 430.00",
    "2026-10-14 Museum: Bea 45.00 for Ann 15.00, Carl 30.00",
    "2026-10-15 Deposit: Carl -12.00 for Ann -6.00, Bea -6.00",
    "2026-10-16 Taxi: Ann 10.00 for Ann 3.34, Bea 3.33, Carl 3.33",
    "2026-10-17 Carl paid Ann 20.00",
  ],
  "Settle Up": [
    "2026-10-13 Hotel: Ann 1,000.00, Bea 290.00 for Ann 430.00, Bea 430.00, Carl 430.00",
    "2026-10-14 Museum: Bea 40.00 for Ann 10.00, Carl 30.00",
    "2026-10-15 Deposit: Carl -12.50 for Ann -6.25, Bea -6.25",
    "2026-10-16 Expense: Ann 10.00 for Ann 3.34, Bea 3.33, Carl 3.33",
    "2026-10-17 Carl paid Ann 20.50",
  ],
  Cospend: [
    "2026-10-13 Hotel: Ann 1,400.00 for Ann 400.00, Bea 800.00, Carl 200.00",
    "2026-10-15 Deposit: Carl -12.00 for Ann -4.00, Bea -8.00",
    "2026-10-16 Taxi: Ann 10.00 for Ann 3.33, Bea 6.67",
    "2026-10-17 Carl paid Ann 20.50",
  ],
  IHateMoney: [
    "2026-10-13 Hotel: Ann 1,400.00 for Ann 350.00, Bea 700.00, Carl 350.00",
    "2026-10-15 Deposit: Bea -12.00 for Ann -6.00, Carl -6.00",
    "2026-10-16 =Taxi: Ann 10.00 for Ann 3.33, Bea 6.67",
    "2026-10-17 Carl paid Ann 20.50",
  ],
  "Spliit Cloud": [
    "2026-10-13 Hotel: Ann 860.00, Bea 430.00 for Ann 430.00, Carl 860.00",
    "2026-10-14 Museum: Ann 9.00 for Ann 3.00, Bea 3.00, Carl 3.00",
    "2026-10-15 Deposit: Carl -12.00 for Ann -4.00, Bea -4.00, Carl -4.00",
    "2026-10-17 Carl paid Ann 20.50",
  ],
} satisfies Record<keyof typeof appExports, readonly string[]>;

/** Rewrites a file as a German spreadsheet saves it: semicolons, decimal commas, dotted dates and rows of one width. */
function saveInSpreadsheet(text: string): string {
  const rows = text.split("\n").map((line) => {
    const cells = [...`${line},`.matchAll(/(?:"([^"]*)"|([^,]*)),/g)]
      .map(([, quoted, plain]) => quoted ?? plain ?? "")
      .map((cell) => cell.replace(/^(-?\d+)\.(\d+)$/, "$1,$2"))
      .map((cell) => cell.replace(/^(\d{4})-(\d\d)-(\d\d)/, "$3.$2.$1"));
    return Array.from({ length: 20 }, (_, index) => `"${cells[index] ?? ""}"`).join(";");
  });
  return `\ufeff${rows.join("\r\n")}`;
}

describe.each(Object.keys(appExports) as (keyof typeof appExports)[])("a %s export", (app) => {
  test("is read with its payers, shares, income and payments", () => {
    expect(summarize(appExports[app])).toEqual(expectedEntries[app]);
  });

  test("gives the same entries after a spreadsheet has saved it", () => {
    expect(summarize(saveInSpreadsheet(appExports[app]))).toEqual(expectedEntries[app]);
  });
});

test("a Spliit Cloud export from before the column Is Settlement has net amounts too", () => {
  const text = spliitCloud.replace("Is Settlement", "Is Reimbursement");
  expect(summarize(text)).toEqual(expectedEntries["Spliit Cloud"]);
});

test("a date and time that a spreadsheet saved as a serial number keeps its day", () => {
  const text = settleUp.replace("2026-10-13 18:00:00", "46308.75");
  expect(summarize(text)).toEqual(expectedEntries["Settle Up"]);
});

test("an older Cospend export takes its members' weights from the dummy bills", () => {
  const text = `what,amount,date,payer_name,payer_weight,owers
deleteMeIfYouWant,1,1970-01-01,Bea,3,Bea
Tea,8,2026-10-13,Ann,1,"Ann,Bea"`;
  expect(summarize(text, "EUR")).toEqual(["2026-10-13 Tea: Ann 8.00 for Ann 2.00, Bea 6.00"]);
});

test("a MoneyBuster export, which has a comma after each ower, is read like Cospend's", () => {
  const text = `what,amount,date,timestamp,payer_name,payer_weight,payer_active,owers,repeat,categoryid,paymentmode
"deleteMeIfYouWant",1.0,1970-01-01,666,"Bea",3.0,1,"Bea,",n,0,n
"Tea",8.0,2026-10-13,1791914400,"Ann",1.0,1,"Ann,Bea,",n,0,n`;
  expect(summarize(text, "EUR")).toEqual(["2026-10-13 Tea: Ann 8.00 for Ann 2.00, Bea 6.00"]);
});

const threeDecimals =
  "what,amount,date,payer_name,payer_weight,owers\nGas,12.346,2026-10-13,Ann,1,Bea";

test.each([
  ["Cospend", threeDecimals],
  [
    "Settle Up",
    `${settleUp.split("\n")[0]}\nAnn,12.346,EUR,Bea,12.346,Gas,,2026-10-13,,,,expense,`,
  ],
])("a %s amount with three decimals is not read as thousands", (_, text) => {
  expect(summarize(text, "EUR")).toEqual(["2026-10-13 Gas: Ann 12.35 for Bea 12.35"]);
});

test("the rounding of many bills is cancelled out, so that the balances are those of the app", async () => {
  const bill = 'Tea,Expense,0.10,XXX,2026-10-13,Ann,1.0,"Ann, Bea, Carl"\n';
  const text = `${ihatemoney.split("\n")[0]}\n${bill.repeat(30)}`;
  const { status, out, err } = await runImport(text, "--currency", "eur");
  expect(status).toBe(0);
  // Ann's share is rounded up from 3⅓ cents to 4 cents, 30 times.
  expect(err).toContain("added “Rounding of fractional EUR” (0.20 EUR)");
  expect(out).toContain("Rounding of fractional EUR");
  expect(err).toContain('warning: assumed the weight 1 for "Bea", "Carl"');
});

test("IHateMoney bills in several currencies are imported with a warning", async () => {
  const { status, err } = await runImport(ihatemoney.replace("10.0,EUR", "10.0,CAD"));
  expect([status, err]).toEqual([0, expect.stringContaining("balances are kept per currency")]);
});

// biome-ignore format: one case per line
const rejections: readonly (readonly [string, string, string, ...string[]])[] = [
  ["an unknown Tricount type", tricount.replace("Income", "Loan"), 'row 4: "Loan" is not a known value'],
  ["positive Tricount income", tricount.replace("1290.00,Normal", "1290.00,Income"), "row 2: income with a positive amount"],
  ["a negative Tricount expense", tricount.replace("-12.00,Income", "-12.00,Normal"), "row 4: a negative amount is ambiguous"],
  ["positive Tricount shares", tricount.replace("-15.00,0,-30.00", "15.00,0,30.00"), 'row 3: an amount under "Impacted to" has the wrong sign'],
  ["Tricount shares in the original currency", tricount.replace("-15.00,0,-30.00", "-20,0,-30"), "add up to 50 instead of 45"],
  ["a Tricount payer without a share column", tricount.replace("Impacted to Carl", "Carl"), 'the column "Paid by Carl" is unknown'],
  ["a Tricount export without a default currency", tricount.replace(" (EUR)", ""), 'has no column "Amount in default currency (CODE)"'],
  ["two Tricount groups in one file", tricount + tricount, "row 8: a second group starts here"],
  ["an unknown Settle Up type", settleUp.replace("transfer", "income"), 'row 6: "income" is not a known value of "Type"'],
  ["Settle Up lists of different lengths", settleUp.replace("1000;290", "1290"), "row 2: \"Who paid\" and \"Amount\" differ in length"],
  ["two spellings of a Settle Up name", settleUp.replace("Ann;Carl", "ANN;Carl"), '"Ann", "ANN" may be one person'],
  ["a repeated Settle Up name", settleUp.replace("Ann;Carl", "Ann;Ann"), 'row 3: "Ann" is listed twice'],
  ["a Settle Up row without a conversion", settleUp.replace('"40.00"', '""'), 'row 3: "Converted amount" is not a conversion', "--currency", "EUR"],
  ["a Settle Up export with no evident currency", settleUp.replace('"40.00"', '""'), "such as --currency EUR"],
  ["the wrong Settle Up currency", settleUp, 'row 3: "Converted amount" is not a conversion', "--currency", "CZK"],
  ["a Settle Up export without rows", settleUp.split("\n")[0] ?? "", "has no rows"],
  ["a Cospend project without a currency code", cospend.replace('"EUR"', '"€"'), "such as --currency EUR"],
  ["a currency that contradicts the file", cospend, "remove --currency", "--currency", "USD"],
  ["an unknown currency", cospend, "is not an ISO 4217 currency", "--currency", "euro"],
  ["an unknown Cospend table", `${cospend}\ndebtor,creditor\nAnn,Bea`, "row 23: the row starts an unknown"],
  ["an unknown Cospend column", cospend.replace("repeatfreq", "shares"), 'the column "shares" is unknown'],
  ["an unknown Cospend member", cospend.replace('"Bea",n', '"Dan",n'), 'row 8: "Dan" is not in the file\'s table of members'],
  ["two Cospend members of one name", cospend.replace('"Ann",1,1,"#', '"Ann",1,1,""\n"Ann",1,1,"#'), 'two people are called "Ann"'],
  ["a comma in a Cospend name", cospend.replaceAll("Carl", "Moe, C"), '"Moe, C" contains a comma'],
  ["an unknown IHateMoney type", ihatemoney.replace("Reimbursement", "Loan"), 'row 2: "Loan" is not a known value'],
  ["a missing weight in a weighted project", ihatemoney.replace("Bea, Carl", "Bea, Dan"), 'has none for "Dan"'],
  ["two weights for one payer", ihatemoney.replace("Ann,1.0", "Ann,3.0"), 'row 3: "Ann" has a different weight'],
  ["a bill without owers", ihatemoney.replace("1.0,Ann\n", "1.0,\n"), "row 2: a person who shares the cost is missing"],
  ["an ambiguous amount", 'what,amount,date,payer_name,payer_weight,owers\nTea,1.200,2026-10-13,Ann,1,Bea', '"1.200" is ambiguous'],
  ["three decimals in a file that a spreadsheet saved", threeDecimals.replaceAll(",", ";"), '"12.346" is ambiguous'],
  ["three digits after a comma", threeDecimals.replace("12.346", '"12,346"'), '"12,346" is ambiguous'],
  ["an empty name between two owers", ihatemoney.replace("Ann, Bea", "Ann,, Bea"), "row 3: a person who shares the cost is missing"],
  ["an unknown Spliit Cloud flag", spliitCloud.replace("Yes", "Partly"), 'row 5: "Partly" is not a known value of "Is Settlement"'],
];

test.each(rejections)(
  "import rejects %s and prints no events",
  async (_, text, message, ...flags) => {
    const { status, out, err } = await runImport(text, ...flags);
    expect({ status, out, err }).toEqual({
      status: 2,
      out: "",
      err: expect.stringContaining(message),
    });
  },
);

test.each(["ower,receiver,amount\nAnn,Bea,5", '[{"what": "Tea", "amount": 5}]'])(
  "the error for the unknown file %j lists the formats and shows a table that can be imported",
  async (text) => {
    const { status, err } = await runImport(text);
    expect(status).toBe(2);
    for (const app of ["Splitwise", ...Object.keys(appExports)]) expect(err).toContain(app);
    expect(summarize(err.slice(err.indexOf("  Date,")))).toEqual([
      "2026-10-03 Dinner: Ann 30.00 for Ann 15.00, Bea 15.00",
      "2026-10-04 Bea paid Ann 15.00",
    ]);
  },
);

test.each([
  ["$", "USD", "USD"],
  ["$", "CAD", "CAD"],
  ["€", undefined, "EUR"],
  ["Fr.", "CHF", "CHF"],
  ["$", undefined, undefined],
  ["$", "EUR", undefined],
])(
  "a Spliit export with the symbol %s and --currency %s has the currency %s",
  (symbol, currency, expected) => {
    const text = `Date,Description,Category,Currency,Cost,Is Reimbursement,Split mode,Ann,Bea,Cy
2026-05-03,Dinner,General,${symbol},30.00,No,Evenly,10,-10,-10`;
    expect(readExport(text, { currency })).toMatchObject(
      expected === undefined
        ? { error: { rows: [{ row: 2, code: "currency_symbol", example: "USD" }] } }
        : { value: { entries: [{ currency: expected, cost: 3000n }] } },
    );
  },
);
