import { describe, expect, test } from "vitest";
import { formatImportProblem, formatReaderNotes } from "../../report/import-messages.ts";
import { useSharedLedgers } from "../../testing/shared-ledgers.testing.ts";
import { createTestShell } from "../../testing/shell.ts";
import { readExport } from "../read-export.ts";

const header = "Date,Description,Amount,Payer\n";
const sheet = `${header}2026-10-13,Rent,1200.00,Ann\n2026-10-14,Tea,4.50,Bea\n`;

describe("reading a plain sheet", () => {
  test.each([
    [sheet, "EUR"],
    [`${sheet},,,\nTotal,,1204.50,\n`, "EUR"],
    [
      "Flat\n\nDatum;Beschreibung;Betrag;Bezahlt von\n13.10.2026;Rent;1.200,00 €;Ann\n14.10.26;Tea;4€50;Bea",
      undefined,
    ],
    [
      "Who paid?\tWHAT\tAmount (EUR)\tDate\tNotes\nAnn\tRent\t1,200\t10/13/2026\tlate\nBea\tTea\t4.5\t10/14/2026",
      undefined,
    ],
    [
      "Date,Description,Category,Cost,Currency,Payer,Remarks\n13 Oct 2026,Rent,Home,1200,eur,Ann\n14 Oct 2026,Tea,,EUR 4.50,,Bea",
      undefined,
    ],
  ])("reads %j", (text, currency) => {
    const entries = [
      { day: "2026-10-13", title: "Rent", cost: 120_000n, currency: "EUR", paid: [{ person: 0 }] },
      { day: "2026-10-14", title: "Tea", cost: 450n, currency: "EUR", paid: [{ person: 1 }] },
    ];
    expect(readExport(text, { currency })).toMatchObject({
      value: { people: ["Ann", "Bea"], entries },
    });
  });

  test.each([
    [sheet, undefined, "--currency EUR"],
    [`${header}2026-10-15,Bus,$5,Ann`, undefined, "--currency USD"],
    [`${sheet}2026-10-15,Bus,$5,Ann`, "EUR", 'row 4: "$" does not identify one currency'],
    [`${sheet}2026-10-15,Sofa,1.200,Ann`, "EUR", 'row 4: "1.200" is ambiguous'],
    [`${sheet}2026-10-15,Bus,5,`, "EUR", "row 4: a payer is missing"],
    [`${sheet}2026-10-15,Bus,,Ann`, "EUR", "row 4: the row has no amount"],
    [`${sheet}15 Oct,Bus,5,Ann`, "EUR", 'row 4: "15 Oct" has no year'],
    [
      `${sheet}2026-10-15,Bea paid Ann,5,Bea`,
      "EUR",
      "row 4: warning: this row is split as an expense",
    ],
    [`${header}2026-10-15,Bus,-5,Ann`, "EUR", "most amounts are negative"],
  ])("reports %j in %s with: %s", (text, currency, message) => {
    const file = readExport(text, { currency });
    expect(
      file.ok
        ? formatReaderNotes("a.csv", file.value).join()
        : formatImportProblem("a.csv", file.error),
    ).toContain(message);
  });

  test.each(["Total EUR,99,", ",99,"])(
    "advises removing the outdated total %j under --date",
    (total) => {
      const text = `Item,Cost,Payer\nHotel,100,Ann\nTaxi,20,Bea\n${total}\nTea,4,Ann`;
      const file = readExport(text, { currency: "EUR", commonDay: "2026-05-01" });
      expect(file.ok || formatImportProblem("a.csv", file.error)).toMatch(
        /row 4: .*if it is a total, correct or remove it/,
      );
    },
  );

  test("reads 1,200 yen as a whole number", () => {
    const file = readExport('日付,内容,金額,支払者\n2026/10/13,家賃,"1,200円",葵');
    expect(file).toMatchObject({ value: { entries: [{ currency: "JPY", cost: 1200n }] } });
  });

  test("rejects more than 100 payers", () => {
    const rows = Array.from({ length: 101 }, (_, index) => `2026-10-13,Tea,€1,P${index}\n`);
    expect(readExport(header + rows.join(""))).toMatchObject({ error: { code: "many_payers" } });
  });
});

describe("importing a plain sheet", () => {
  const ledgers = useSharedLedgers();
  const command = "import a.csv --own --group Flat --currency EUR";
  const amongThree = ["Ann 798.50 EUR", "Bea -397.00 EUR", "Cal -401.50 EUR"];

  test.each([
    ["a dry run", `${command} --dry-run`],
    ["an import without a ledger", command.replace(" --own", "")],
  ])("%s warns of the payers, but advises neither undo nor apply", async (_, line) => {
    const { err } = await createTestShell(await ledgers.fresh()).run(line, { csv: sheet });
    expect(err).toContain("name all members with `evenly group add Flat NAMES`");
    expect(err).not.toMatch(/undo|apply/);
  });

  test("a new group consists of the payers, and the warning's advice adds another member", async () => {
    const { run, write, balances } = createTestShell(await ledgers.fresh());
    const { err } = await run(command, { csv: `${sheet}2026-10-15,Bus,2, ann. ` });
    expect(err).toContain('split equally among the payers: "Ann", "Bea".');
    expect(err).toContain("run `evenly undo --group Flat` now");
    expect(await balances()).toEqual(["Ann 598.75 EUR", "Bea -598.75 EUR"]);
    expect(err).toContain("`evenly group add NEW_GROUP NAMES`");
    await write("undo", "group add Home Ann Bea Cal");
    await run(command.replace("Flat", "Home"), { csv: sheet });
    expect(await balances()).toEqual(amongThree);
  });

  test("members who never paid share the rows, unless they had left", async () => {
    const { run, write, balances } = createTestShell(await ledgers.fresh());
    await write("group add Flat Ann Bea Cal Dan", "group leave Dan --date 2026-10-01");
    expect(await run(command, { csv: sheet })).toMatchObject({ status: 0, err: "" });
    expect(await balances()).toEqual(amongThree);
  });

  test("imported rows keep their sharers and edits after a member joins", async () => {
    const { run, write, balances } = createTestShell(await ledgers.fresh());
    const csv = `${sheet}2026-10-15,,0.05,Ann\n`;
    await run(`${command} --sheet a`, { csv });
    await write("edit Tea --for Ann", "group add Flat Cal", "group rename Bea Bee --group Flat");
    const later = `${csv.replace("1200.00", "1300.00")}2026-12-02,Bus,9,Ann`;
    expect(await run(`${command} --sheet a --drop-missing`, { csv: later })).toMatchObject({
      status: 0,
      out: expect.stringContaining("1 new entry, 1 corrected, 2 already imported"),
      err: "",
    });
    expect(await balances()).toContain("Cal -3.00 EUR");
  });

  test.each([
    [["group add Flat Ann Bea"], `${sheet}2026-10-15,Bus,2,Anne`, 'no member "Anne"'],
    [[], `${sheet}2026-10-15,Bus,2,Ann & Bea`, 'no member "Ann & Bea"'],
    [[], `${header}2026-10-15,Bus,2,Ann`, "names only one person"],
  ])("after %j, %j is rejected with: %s", async (setup, csv, message) => {
    const { run, write, balances } = createTestShell(await ledgers.fresh());
    await write(...setup);
    expect(await run(command, { csv })).toMatchObject({
      status: 2,
      err: expect.stringContaining(message),
    });
    expect(await balances()).toEqual([]);
  });
});
