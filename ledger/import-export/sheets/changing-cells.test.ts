import { expect, test } from "vitest";
import { runEvenlyWith } from "../../testing/evenly.ts";

/** Converts a sheet of two rows, each of which has an amount and the further cells. */
async function convert(headers: string, rows: readonly string[], flags = "--currency EUR") {
  const lines = rows.map(
    (row, index) => `2026-10-0${index + 1},Shop,${["Ann", "Bea"][index]},${row}`,
  );
  const text = [`Date,Description,Payer,Amount,${headers}`, ...lines].join("\n");
  const args = `import a.csv --group Trip ${flags}`.trim().split(" ");
  return runEvenlyWith({ files: [{ name: "a.csv", text }] }, args);
}

const [currency, credit, canceled] = ["another currency", "a credit", "a canceled payment"];

test.each([
  ["Currency Code", "EUR", "HUF", currency],
  ["Unit", "€", "Ft", currency],
  ["Cur", "eur", "usd", currency],
  ["Currency name", "Euro", "Forint", currency],
  ["Original amount,Original currency", ",", "24000,HUF", currency],
  ["Soll/Haben", "S", "H", credit],
  ["Kz", "S", "H", credit],
  ["Dr/Cr", "", "CR", credit],
  ["Af Bij", "Af", "Bij", credit],
  ["Type", "Debit", "Credit", credit],
  ["Type", "CARD_PAYMENT", "CARD_REFUND", credit],
  ["Type", "Sale", "Return", credit],
  ["Direction", "OUT", "IN", credit],
  ["Sign", "-", "+", credit],
  ["Umsatzart", "Lastschrift", "SEPA-Gutschrift", credit],
  ["区分", "出金", "入金", credit],
  ["Credit", "0.00", "40.00", credit],
  ["Refund?", "no", "yes", credit],
  ["State", "COMPLETED", "REVERTED", canceled],
  ["Status", "", "Payment declined", canceled],
  ["Status", "Paid", "Refunded", canceled],
  ["Statut", "Validé", "Annulé", canceled],
  ["状態", "完了", "取引キャンセル", canceled],
  ["Cancelled", "FALSE", "TRUE", canceled],
  ["Fee", "0.00", "4.00", "a fee or a tip"],
  ["Amount (fee)", "", "$0.25", "a fee or a tip"],
  ["Source fee (EUR)", "0", "6.80", "a fee or a tip"],
  ["Gratuity", "", "6.00", "a fee or a tip"],
  ["Qty", "1", "6", "a quantity"],
  ["Split", "50/50", "60/40", "an unequal split"],
])("the column %j with %j and %j is refused for %s", async (headers, first, second, meaning) => {
  expect(await convert(headers, [`10,${first}`, `7,${second}`])).toMatchObject({
    status: 2,
    out: "",
    err: expect.stringMatching(`shows ${meaning} in row 3,.*=ignore:`),
  });
});

test.each([
  ["Type", "Sale", "Payment"],
  ["Type", "Payment", "Sale"],
  ["Type", "CARD_PAYMENT", "TOPUP"],
  ["Soll/Haben", "S", "S"],
])(
  "the column %j with %j, and %j beside a negative amount, is refused",
  async (header, ...cells) => {
    expect(await convert(header, [`10,${cells[0]}`, `-7,${cells[1]}`])).toMatchObject({
      status: 2,
      err: expect.stringContaining("shows a negative amount that is no refund in row 3"),
    });
  },
);

test("an unknown column is refused if a cell has the name of a member other than the payer", async () => {
  expect(await convert("To", ["10,Rosa", "7,Ann"])).toMatchObject({
    status: 2,
    err: expect.stringContaining('the column "To" names members in row 3, as in "Ann"'),
  });
});

test("a row without an amount is told what to do", async () => {
  const { err } = await convert("Credit", ["10,", ",7"]);
  expect(err).toContain("has no amount: fill it in, with a minus for a refund, or delete the row");
});

test.each([
  ["Type", "10,Sale", "-7,Return"],
  ["Fee", "10,0.00", "7,waived"],
  ["Method", "10,Cash", "-7,Debit"],
  ["To", "10,Rosa", "7,Ann's Bakery"],
  ["State", "10,COMPLETED", "7,Pending"],
  ["Currency Code", "10,EUR", "7,€"],
  ["Local amount,Local currency", "€10,,", "€7,2800,HUF"],
  ["Soll/Haben", "10,S", "-7,H"],
  ["Status", "10,Paid", "-7,Refunded"],
  ["Method", "10,Debit", "7,Credit"],
  ["How", "10,Cash", "7,Credit"],
  ["Type", "10,Credit card", "7,Income tax"],
  ["Type", "10,Rent", "7,Deposit"],
  ["Country", "10,DE", "7,IN"],
  ["Rooms", "10,all", "7,C"],
  ["Fare", "10,No refund", "7,free until it is cancelled"],
  ["Cancelled,Credit", "10,no,0.00", "7,-,"],
])("the column %j has no marked cell in the rows %j and %j", async (headers, first, second) => {
  const { err } = await convert(headers, [first, second]);
  expect(err).toContain("evenly does not read these cells");
  expect(err).not.toMatch(/ shows | names members/);
});

test("without --currency, the advice is the column's role, which gives each row its currency", async () => {
  const rows = ["200.00,EUR", "24000,HUF"];
  const { err } = await convert("Ccy", rows, "");
  expect(err).toContain("--column Ccy=currency");
  expect(err).not.toContain("--currency");
  expect((await convert("Ccy", rows, "--column Ccy=currency")).out).toContain('"HUF"');
});

test("a column that is declared as ignored changes no row", async () => {
  const flags = "--currency EUR --column State=ignore";
  expect(await convert("State", ["10,", "7,REVERTED"], flags)).toMatchObject({ status: 0 });
});
