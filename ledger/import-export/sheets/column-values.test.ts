import { expect, test } from "vitest";
import { runEvenlyWith } from "../../testing/evenly.ts";
import { listPrintedCommands } from "../../testing/printed-commands.ts";

function convert(text: string, columns: readonly string[] = []) {
  const flags = columns.flatMap((column) => ["--column", column]);
  const args = ["import", "a.csv", "--group", "Trip", "--currency", "EUR", ...flags];
  return runEvenlyWith({ files: [{ name: "a.csv", text }] }, args);
}

/** Returns a sheet with one row for each of `cells`, which are separated by `|`. */
function toSheet(headers: string, cells: string): string {
  const rows = cells
    .split("|")
    .map(
      (cell, index) =>
        `2026-10-1${index};${cell};Tea;${7 + 10 * index};${index % 2 ? "Bea" : "Ann"}`,
    );
  return [`Date;${headers};Description;Amount;Payer`, ...rows].join("\n");
}

/** Returns the values of `--column` in the printed commands. */
function listPrintedFlags(message: string): readonly string[] {
  return listPrintedCommands(message).flatMap((args) =>
    args.filter((_, index) => args[index - 1] === "--column"),
  );
}

test.each([
  ["State", "Held|Booked|booked", ["State=ignore:Booked"]],
  ["State", "REVERTED|REVERTED|COMPLETED", ["State=ignore:COMPLETED"]],
  ["State", "REVERTED|Declined", []],
  ["State", "a|b|c|d|e|REVERTED", []],
  ["Private", "|x|", ["Private=ignore:"]],
  ["Already repaid", "yes|yes|no", []],
  ["Already repaid", "Yes|yes|", []],
  ["Shared?", "FALSE|FALSE|TRUE", []],
  ["Erledigt", "x|x|", []],
  ["Done", "1|1|0", []],
  ["済", "✔️|✔️", []],
  ["Qty", "1|1", ["Qty=ignore:1"]],
  ["Status", "Repaid|Repaid|Open", ["Status=ignore:Open"]],
  ["Paid back on", "2026-11-01|2026-11-02", []],
  ["Charge", "0,00|1,20|3,40", ["Charge=ignore:0,00"]],
  ["Charge", "||||||1|2|3|4", ["Charge=ignore:"]],
  ["Fee", "1,20|3,40", []],
  ["Balance", "994,00|990,00", ["Balance=ignore"]],
  ["Shop", "a|a|b|c|d|e|f", ["Shop=ignore"]],
  ["Split", "60/40|60/40|50/50", ["Split=ignore:50/50"]],
  ["Mine", "50%|100%", ["Mine=ignore:50%"]],
  ["", "0|1|2", ["column 2=ignore"]],
  ["Info;Info", "1;Paid|2;Declined", ["column 2=ignore", "column 3=ignore:Paid"]],
  ["Ref", '"a\nb"|"a\nb"', ["Ref=ignore:a b"]],
])(
  "the column %j with %j is refused, and the printed command has %j",
  async (headers, cells, flags) => {
    const { status, out, err } = await convert(toSheet(headers, cells));
    expect({ status, out, flags: listPrintedFlags(err) }).toEqual({ status: 2, out: "", flags });
  },
);

test.each([
  ["Receipt;Notes;Category", ";late;Income tax|;;Food", []],
  ["State", "Booked|HELD", ["State=ignore:booked", "state=ignore:Held"]],
  ["Fee", "|0|0,00|€0.00|-", ["Fee=ignore:0"]],
  ["State", "Booked|REVERTED", ["State=ignore", "state=ignore:Booked"]],
  ["State", "a=b:c|REVERTED", ["State=ignore:a=b:c", "State=ignore:REVERTED"]],
  ["", "1|2", ["column 2=ignore"]],
  ["Category", "Gear|Refund", ["Category=ignore"]],
  ["Receipt", "yes|no", ["Receipt=ignore:yes", "Receipt=ignore:no"]],
  ["Notes", "50/50|due 10/20/2070|order 2026-60-40|1160/40|rooms 45-55|open 24/7", []],
  ["Notes", "19:30-21:30|court 12:30 - 13:45|12/31/26-1/4/26", []],
  ["Notes", "06-12-34-48|tel 089/11 22 33|invoice 074/26", []],
  ["Notes", "late|80/20 mince", ["Notes=ignore"]],
  ["Category;Repaid to", "Gear;|Refund;Ann", []],
])("the column %j with %j is imported with %j", async (headers, cells, flags) => {
  expect(await convert(toSheet(headers, cells), flags)).toMatchObject({ status: 0 });
});

test.each([
  ["State", "Booked|Expired", "State=ignore:Booked", '"Expired" in row 3', "State=ignore:Expired"],
  ["State", "Booked|", "State=ignore:Booked", "empty in row 3", "State=ignore:\n"],
  ["Gebyr", "0|$4.00", "Gebyr=ignore:", '"$4.00" in row 3', "'Gebyr=ignore:$4.00'"],
  ["Receipt", "yes|yes|no", "Payer=payer", '"no" in row 4', "Receipt=ignore:yes\n"],
  ["Notes", "late|60/40", "Payer=payer", "an unequal split in row 3", "Notes=ignore\n"],
  ["Memo", "|split 70% / 30%.", "Payer=payer", "an unequal split in row 3", "Memo=ignore\n"],
  ["Notes", "|50/30/20", "Payer=payer", "an unequal split in row 3", "Notes=ignore\n"],
  ["Notes", "|100/0", "Payer=payer", "an unequal split in row 3", "Notes=ignore\n"],
  ["備考", "|60：40で割る", "Payer=payer", "an unequal split in row 3", "'備考=ignore'\n"],
  ["Category", "Gear|refund", "Payer=payer", "a credit in row 3", "Category=ignore\n"],
  ["Category", "Gear|Income", "Payer=payer", "a credit in row 3", "Category=ignore\n"],
])(
  "the column %j with %j and %s is refused without a command",
  async (...[headers, cells, given, problem, flag]) => {
    const { status, err } = await convert(toSheet(headers, cells), [given]);
    expect({ status, commands: listPrintedCommands(err) }).toEqual({ status: 2, commands: [] });
    expect(err).toContain(problem);
    expect(err).toContain(`--column ${flag}`);
  },
);

test("a refusal for a currency names its column, and the flag that ignores it", async () => {
  const sheet = toSheet("通貨", "-|KRW");
  expect((await convert(sheet)).err).toMatch(/row 2: .*\(under "通貨"\).*--column "通貨=ignore"/);
  expect((await convert(toSheet("通貨", "KRW|KRW"))).err).toContain('(under "通貨")');
  expect(await convert(sheet, ["通貨=ignore"])).toMatchObject({ status: 0 });
});

test("a long sheet with an unknown column is refused for its length", async () => {
  const sheet = `Date,Description,Amount,Payer,Ref\n${"2026-01-02,Tea,4,Ann,R\n".repeat(50_001)}`;
  expect((await convert(sheet)).err).toContain("exceeds the row limit");
});
