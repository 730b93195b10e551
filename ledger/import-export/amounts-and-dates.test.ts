import { expect, test } from "vitest";
import { runEvenlyWith } from "../testing/evenly.ts";

/** Converts a sheet whose rows have a date and an amount. Returns each expense's values, or the error. */
async function convert(rows: readonly string[], flags = ""): Promise<string> {
  const lines = rows.map((row, index) => `${row};Tea;${index === 0 ? "Ann" : "Bea"}\n`);
  const files = [{ name: "a.csv", text: `Date;Amount;Description;Payer\n${lines.join("")}` }];
  const args = `import a.csv --group Trip ${flags}`.trim().split(" ");
  const { status, out, err } = await runEvenlyWith({ files }, args);
  if (status !== 0) return `exit ${status}: ${err}`;
  const events: { date: string; total: Record<string, string> }[] = JSON.parse(out).events;
  return events
    .map(({ date, total }) => `${date} ${total["minor"]} ${total["currency"]}`)
    .join(", ");
}

test.each([
  ["Rs.500", "INR", "50000 INR"],
  ["Rs. 12000", "INR", "1200000 INR"],
  ["35€99", "EUR", "3599 EUR"],
  ["£.90", "GBP", "90 GBP"],
  ["(£6.00)", "GBP", "-600 GBP"],
  ["\\1,110", "JPY", "1110 JPY"],
  ["900,- €", "EUR", " 90000 EUR"],
  ["1.200,-", "EUR", " 120000 EUR"],
  ["5.00-", "EUR", "-500 EUR"],
  ["¥30,000-", "JPY", "write -30,000 or 30,000"],
  ["500- €", "EUR", "write -500 or 500"],
  ["50¢", "USD", "does not identify one currency"],
  ["USD.50", "USD", "is not a valid amount"],
])("the cell %s in %s gives: %s", async (cell, currency, expected) => {
  expect(await convert([`2026-10-01;${cell}`, "2026-10-02;7"], `--currency ${currency}`)).toContain(
    expected,
  );
});

test.each([
  ["£1240.10", '"£" stands for several currencies', "GBP"],
  ["$5", '"$" stands for several currencies', "USD"],
  ["50 kr", '"kr" stands for several currencies', "DKK"],
  ["\\98,000", "stands for several currencies", "JPY"],
  ["¥98,000", '"¥" stands for several currencies', "JPY"],
  ["98,000", "does not name the group's currency", "EUR"],
])(
  "the cell %s without a currency is refused with the command that names one",
  async (cell, problem, example) => {
    const message = await convert([`2026-10-01;${cell}`]);
    expect(message).toMatch(/^exit 2: .*--currency CODE\n$/s);
    expect(message).toContain(problem);
    expect(message).toContain(`such as --currency ${example}`);
  },
);

test.each([
  ["26/10/01 26/10/15", "", 'exit 2: evenly: a.csv: "26/10/01" may start with its year'],
  ["26/10/01 26/10/15", "--dates year-first", "2026-10-01 700 EUR, 2026-10-15 700 EUR"],
  ["26/10/01 26/10/15", "--dates day-first", "2001-10-26 700 EUR, 2015-10-26 700 EUR"],
  ["15/10/26 16/10/26", "", "2026-10-15 700 EUR, 2026-10-16 700 EUR"],
  ["03.04.2026 03.09.2026", "", "2026-04-03 700 EUR, 2026-09-03 700 EUR"],
  ["03.04.2026 03.09.2026", "--dates month-first", "2026-03-04 700 EUR, 2026-03-09 700 EUR"],
  ["01.10.2026 04.19.2026", "", '"04.19.2026" is not day-first'],
  ["04.19.2026 04/20/2026", "", '"04.19.2026" is not day-first'],
  ["13.04.2026 03/04/2026", "", 'row 3: "03/04/2026"'],
  ["13.04.2026 04/13/2026", "", '"13.04.2026" is day-first but "04/13/2026" is month-first'],
  ["03.04.2026 03/25/2026", "", '"03.04.2026" is day-first but "03/25/2026" is month-first'],
  ["03/04/2026 13/04/2026", "--dates month-first", '"13/04/2026" is not month-first'],
  ["26/10/01 03-Oct-26", "--dates year-first", '"03-Oct-26" may start or end with its year'],
  ["21Jun2026 20261001", "--dates month-first", "2026-06-21 700 EUR, 2026-10-01 700 EUR"],
  ["15/10/2569 16/10/2569", "", "row 2: 2569-10-15 is too far from today"],
  ["1405/07/23 1405/07/24", "", "row 3: 1405-07-24 is too far from today"],
])("the dates %s with the flags %j give: %s", async (dates, flags, expected) => {
  expect(
    await convert(
      dates.split(" ").map((date) => `${date};€7`),
      flags,
    ),
  ).toContain(expected);
});

test.each([
  ["12,00", "1,200", 'row 2: "12,00" is ambiguous'],
  ["1,0000", "1,200,000", 'row 2: "1,0000" is ambiguous'],
  ["12,50", "¥1,200", 'row 2: "12,50" is ambiguous'],
  ["-12,00", "1,200", 'row 2: "-12,00" is ambiguous'],
  ["(12,00)", "1,200", 'row 2: "-12,00" is ambiguous'],
  ["+12,00", "1,200", 'row 2: "12,00" is ambiguous'],
  ["12,00-", "1,200", 'row 2: "12,00-" is ambiguous'],
  ["¥30,00−", "1,200", 'row 2: "30,00-" is ambiguous'],
  ["１，００００－", "1,200", 'row 2: "1,0000-" is ambiguous'],
  ["12,00-", "1.200", "2026-10-01 -12 JPY, 2026-10-02 1200 JPY"],
  ["12,00", "1.200", "2026-10-01 12 JPY, 2026-10-02 1200 JPY"],
  ["900,-", "1,200", "2026-10-01 900 JPY, 2026-10-02 1200 JPY"],
  ["1200,00", "1,200", "2026-10-01 1200 JPY, 2026-10-02 1200 JPY"],
])("%s yen beside %s gives: %s", async (first, second, expected) => {
  const rows = [`2026-10-01;${first}`, `2026-10-02;${second}`];
  expect(await convert(rows, "--currency JPY")).toContain(expected);
});

test("a cell of millions of characters is refused with a short message", async () => {
  expect(await convert([`2026-10-01;${"x".repeat(12e6)}`])).toBe(
    "exit 2: evenly: a.csv: row 2 has a cell of more than 100000 characters: shorten it, or close its quote\n",
  );
});
