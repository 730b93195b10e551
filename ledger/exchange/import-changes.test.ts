import { afterAll, beforeAll, describe, expect, test } from "vitest";
import type { Database } from "../store/database.ts";
import { openPglite } from "../store/pglite.ts";
import { createTestLedgers } from "../testing/fresh-ledger.ts";
import { reuseLedgers } from "../testing/reused-ledgers.testing.ts";
import { createTestShell } from "../testing/shell.ts";

let engine: Database;
beforeAll(async () => {
  engine = await openPglite();
});
afterAll(() => engine.close());
const ledgers = reuseLedgers(createTestLedgers(() => engine, "changed"));

async function createEmptyLedger() {
  const shell = createTestShell(await ledgers.fresh());
  const importCsv = (csv: string, flags = "", answers: readonly string[] = []) =>
    shell.run(`import a.csv --own --group Flat ${flags}`, { csv, answers });
  return { ...shell, importCsv };
}

const header = "Date,Description,Category,Cost,Currency,Ann Rao,Bea Lind,Carl Moe";
const file = (...rows: readonly string[]) => `${[header, ...rows].join("\n")}\n`;
const rent = "2026-10-01,Rent,Rent,900.00,EUR,600.00,-300.00,-300.00";
const total = "2026-10-31,Total balance, , ,EUR,600.00,-300.00,-300.00";
const october = file(rent, total);
const retitled = october.replace("Rent,", "Rent October,");
const rentBalances = ["Ann Rao 600.00 EUR", "Bea Lind -300.00 EUR", "Carl Moe -300.00 EUR"];

describe("a row that changed since the last import", () => {
  test.each([
    ["title", "2026-10-01,October,Rent,900.00,EUR,600.00,-300.00,-300.00", "600.00"],
    ["date", "2026-10-03,Rent,Rent,900.00,EUR,600.00,-300.00,-300.00", "600.00"],
    ["cost", "2026-10-01,Rent,Rent,990.00,EUR,660.00,-330.00,-330.00", "660.00"],
    ["payer", "2026-10-01,Rent,Rent,900.00,EUR,-300.00,600.00,-300.00", "-300.00"],
    ["title and cost", "2026-10-01,Flat,Rent,990.00,EUR,660.00,-330.00,-330.00", "660.00"],
  ])(
    "is rejected non-interactively if its %s changed, and counts once with --changed update",
    async (_, row, annBalance) => {
      const { importCsv, balances } = await createEmptyLedger();
      await importCsv(october);
      const rejected = await importCsv(file(row));
      expect(rejected).toMatchObject({ status: 2, out: "" });
      expect(rejected.err).toMatch(/row 2 looks like a correction of entry 1\n.*--changed update/s);
      expect(await balances()).toEqual(rentBalances);
      expect((await importCsv(file(row), "--changed update")).out).toContain(
        "0 new entries, 1 corrected",
      );
      expect(await balances()).toContain(`Ann Rao ${annBalance} EUR`);
      expect((await importCsv(file(row))).out).toBe("Flat: 0 new entries, 1 already imported\n");
    },
  );

  test.each([
    ["u", 0, "600.00"],
    ["add", 1, "1,200.00"],
    ["", 1, "600.00"],
    ["no", 1, "600.00"],
  ])(
    "prompts at a terminal, where the answer %j exits with %i and leaves Ann with %s",
    async (answer, status, annBalance) => {
      const { importCsv, balances } = await createEmptyLedger();
      await importCsv(october);
      const imported = await importCsv(retitled, "", [answer]);
      expect(imported.status).toBe(status);
      expect(imported.prompts).toEqual([
        expect.stringMatching(/ledger: 2026-10-01 Rent, .*\n {2}file: +2026-10-01 Rent October, /),
      ]);
      expect(await balances()).toContain(`Ann Rao ${annBalance} EUR`);
    },
  );

  test("is not confused with next month's equal row", async () => {
    const { importCsv } = await createEmptyLedger();
    await importCsv(october);
    const november = rent.replace("10-01", "11-01");
    expect((await importCsv(file(november))).out).toBe("Flat: 1 new entry, 0 already imported\n");
  });

  test.each([
    ["Splitwise", october],
    [
      "Spliit",
      "Date,Description,Category,Currency,Cost,Is Reimbursement,Split mode,Ann,Bea\n2026-10-01,Rent,Rent,EUR,9,No,Evenly,4.5,-4.5",
    ],
  ])(
    "is recognized as a correction if the first row of a complete %s export moves by a month",
    async (_, csv) => {
      const { importCsv } = await createEmptyLedger();
      await importCsv(csv);
      expect((await importCsv(csv.replace("10-01", "11-01"))).err).toContain(
        "looks like a correction",
      );
    },
  );

  test("when deleted from the file, stays in the balances until --drop-missing, and is imported again when it returns", async () => {
    const { importCsv, balances } = await createEmptyLedger();
    const csvWithBothRows = file(rent, "2026-10-05,Tea,General,3.00,EUR,-1.00,2.00,-1.00");
    await importCsv(csvWithBothRows);
    const withoutRow = await importCsv(october);
    expect(withoutRow.status).toBe(1);
    expect(withoutRow.out).toContain(
      "no longer in the file: 2026-10-05 Tea, 3.00 EUR (still counted;",
    );
    expect(await importCsv(retitled, "--drop-missing")).toMatchObject({ status: 0 });
    expect(await balances()).toEqual(rentBalances);
    expect((await importCsv(csvWithBothRows, "--changed update")).out).toContain(
      "1 new entry, 1 corrected",
    );
  });

  test("keeps an edit or deletion made in evenly on the next import, which reports the skipped row", async () => {
    const { importCsv, write, balances } = await createEmptyLedger();
    await importCsv(october);
    await write("edit Rent --title Flat");
    expect((await importCsv(october)).out).toContain(
      "skipped row 2: it was edited in evenly (entry 3)",
    );
    await write("delete Flat");
    const { status, out } = await importCsv(october);
    expect(status).toBe(0);
    expect(out).toContain("skipped row 2: it was deleted in evenly (entry 4)");
    expect(out).toContain("Ann Rao: 0.00 EUR in the ledger, 600.00 EUR in the file");
    expect(await balances()).toEqual([]);
  });

  test("needs --changed if it resembles a manually added entry, even with --drop-missing", async () => {
    const { importCsv, write } = await createEmptyLedger();
    await write(
      'group add Flat "Ann Rao" "Bea Lind" "Carl Moe"',
      "add Miete 900 EUR --paid Ann --date 2026-10-01",
    );
    expect(await importCsv(october, "--drop-missing")).toMatchObject({ status: 2 });
  });

  test("is reverted by one undo together with the import's new members, and can be imported again", async () => {
    const { importCsv, write, run, balances } = await createEmptyLedger();
    await importCsv(october);
    const laterCsv = `${header},Dora\n${rent.replace("900.00", "950.00")},0\n2026-10-09,Tea,General,2,EUR,0,0,-1,1\n`;
    await importCsv(laterCsv, "--changed update");
    const after = await balances();
    await write("undo");
    expect(await balances()).toEqual(rentBalances);
    expect((await run("group list")).out).not.toContain("Dora");
    expect(await importCsv(laterCsv, "--changed update")).toMatchObject({ status: 0, err: "" });
    expect(await balances()).toEqual(after);
    expect((await run("group list")).out).toContain("Dora");
  });
});

describe("a renamed member", () => {
  test.each(["Bea Sato", "Trixi"])(
    "whose new name is %s is rejected non-interactively and prompted for at a terminal",
    async (name) => {
      const { importCsv, balances } = await createEmptyLedger();
      await importCsv(october);
      const renamed = october.replace("Bea Lind", name);
      expect(await importCsv(renamed)).toMatchObject({
        status: 2,
        err: expect.stringContaining(`pass --as "${name}=Bea Lind"`),
      });
      expect((await importCsv(renamed, "", ["s"])).out).toBe(
        "Flat: 0 new entries, 1 already imported\n",
      );
      expect(await balances()).toEqual(rentBalances);
    },
  );

  test("who was renamed in evenly keeps their column", async () => {
    const { importCsv, write } = await createEmptyLedger();
    await importCsv(october);
    await write("group rename Bea Trixi --group Flat");
    expect((await importCsv(october)).out).toBe("Flat: 0 new entries, 1 already imported\n");
  });
});

describe("an exported table that was edited in a spreadsheet", () => {
  async function setUpExportedTable() {
    const shell = await createEmptyLedger();
    await shell.write("group add Flat Ann Bea Carl", "add Soap 9 EUR --paid Ann --date 2026-10-02");
    return { ...shell, table: (await shell.run("export --to table")).out };
  }
  const corrected = ["Ann 8.00 EUR", "Bea -4.00 EUR", "Carl -4.00 EUR"];

  test("corrects the entry with the row's id, even if every other cell changed", async () => {
    const { importCsv, table, balances } = await setUpExportedTable();
    const edited = table.replace(/2026.*-3\.00/, "2026-03-03,Wax,Payment,5,EUR,Bea,0,5,-5");
    expect(await importCsv(edited)).toMatchObject({ status: 2 });
    await importCsv(edited, "--changed update");
    expect((await importCsv(edited)).out).toBe("Flat: 0 new entries, 1 already imported\n");
    expect(await balances()).toEqual(["Bea 5.00 EUR", "Carl -5.00 EUR"]);
  });

  test("corrects the resembling entry if the table has no ids", async () => {
    const { importCsv, balances } = await setUpExportedTable();
    const table = `Date,Description,Category,Cost,Currency,Paid by,Ann,Bea,Carl
2026-10-02,Soap,Expense,12.00,EUR,Ann,8.00,-4.00,-4.00\n`;
    expect(await importCsv(table)).toMatchObject({ status: 2 });
    expect(await importCsv(table, "--drop-missing")).toMatchObject({ status: 0 });
    expect(await balances()).toEqual(corrected);
  });

  test("keeps an equal split when only the title changed", async () => {
    const { importCsv, write, table, balances } = await setUpExportedTable();
    await importCsv(table.replace("Soap", "Wax"), "--changed update");
    await write("edit Wax --amount 12");
    expect(await balances()).toEqual(corrected);
  });

  test("adds a copied row once, although it has the original's id", async () => {
    const { importCsv, table } = await setUpExportedTable();
    const copied = `${table}${table.split("\r\n")[1]?.replace("Soap", "Wax")}`;
    expect((await importCsv(copied)).out).toBe("Flat: 1 new entry, 1 already imported\n");
    expect((await importCsv(copied)).out).toBe("Flat: 0 new entries, 2 already imported\n");
  });

  test("reports an entry whose row was deleted from the table", async () => {
    const { importCsv, table } = await setUpExportedTable();
    expect((await importCsv(table.replace(/2026.*/, ""))).out).toContain(
      "not in the file: 2026-10-02 Soap, 9.00 EUR (still counted; `evenly delete 1` reverses it)",
    );
  });

  test("writes nothing if the ledger rejects one row", async () => {
    const { importCsv, table, balances } = await setUpExportedTable();
    const before = await balances();
    const rows =
      "2026-11-02,Tea,Expense,3,EUR,Bea,-1,2,-1,\n2026-11-20,Odd,Expense,1,EUR,Bea,-5,5,0,\n";
    expect(await importCsv(table + rows)).toMatchObject({
      status: 2,
      err: expect.stringMatching(/a\.csv: row 4: Bea would have .*nothing was written/),
    });
    expect(await balances()).toEqual(before);
  });
});

describe("reconciliation", () => {
  const incomplete = file(rent, "2026-10-31,Total balance, , ,EUR,700.00,-350.00,-350.00");

  test("a file whose rows do not sum to its total row exits with code 1, with or without a ledger", async () => {
    const { importCsv, run } = await createEmptyLedger();
    const imported = await importCsv(incomplete);
    expect(imported.out).toContain("  Ann Rao: 600.00 EUR in the ledger, 700.00 EUR in the file\n");
    for (const { status, err } of [
      imported,
      await run("import a.csv --group Flat", { csv: incomplete }),
    ]) {
      expect(status).toBe(1);
      expect(err).toContain("a.csv: row 3: the total is not the sum of the rows");
    }
  });

  test("an unreadable total does not prevent the import, which says that it was not checked", async () => {
    const { importCsv } = await createEmptyLedger();
    expect(await importCsv(file(rent, ",Total balance,,,EUR,#REF!,0,0"))).toMatchObject({
      status: 0,
      err: expect.stringContaining('a.csv: row 3: the total was not checked: "#REF!"'),
    });
  });

  const ramenRow = (day: number) => `2026-10-0${day},A,General,1000.00,JPY,666.67,-333.33,-333.34`;
  const halfPaymentRow = (day: number) =>
    `2026-10-0${day},Bea paid Ann,Payment,499.50,JPY,-499.50,499.50,0`;
  const meals = [ramenRow(1), ramenRow(2), ramenRow(3)];
  const settledCsv = file(
    ...meals,
    halfPaymentRow(4),
    halfPaymentRow(5),
    "2026-10-06,Bea paid Ann,Payment,0.99,JPY,-0.99,0.99,0.00",
    "2026-10-06,Carl paid Ann,Payment,1000.02,JPY,-1000.02,0.00,1000.02",
    "2026-10-31,Total balance, , ,JPY,0.00,0.00,0.00",
  );

  test("a group that is settled in fractional yen stays settled, also over several imports", async () => {
    const { importCsv, balances } = await createEmptyLedger();
    await importCsv(file(...meals));
    expect(await importCsv(settledCsv)).toMatchObject({
      status: 0,
      out: expect.stringContaining("7 rows have fractions of 1 JPY, which were rounded"),
    });
    expect(await balances()).toEqual([]);
    expect((await importCsv(settledCsv)).out).toBe(
      "Flat: 0 new entries, 7 already imported\n7 rows have fractions of 1 JPY, which were rounded\n",
    );
  });

  test("a group that is settled in fractional yen stays settled when its events are printed without a ledger and then applied", async () => {
    const { run, importCsv, balances } = await createEmptyLedger();
    const { out, err } = await run("import a.csv --group Flat", { csv: settledCsv });
    expect(err).toContain("added “Rounding of fractional JPY”");
    await run("apply a.csv --data own", { csv: out });
    expect(await balances()).toEqual([]);
    expect((await importCsv(settledCsv)).out).toContain("0 new entries, 7 already imported");
    expect(await balances()).toEqual([]);
  });

  test.each(["30.00", "-30.00"])(
    "a refund with the cost %s is logged as money that Ann got back",
    async (cost) => {
      const { importCsv, run, balances } = await createEmptyLedger();
      await importCsv(file(`2026-10-01,Deposit back,General,${cost},EUR,-20.00,10.00,10.00`));
      expect((await run("log")).out).toContain("Ann Rao got back 30.00 EUR for “Deposit back”");
      expect(await balances()).toEqual([
        "Ann Rao -20.00 EUR",
        "Bea Lind 10.00 EUR",
        "Carl Moe 10.00 EUR",
      ]);
    },
  );
});
