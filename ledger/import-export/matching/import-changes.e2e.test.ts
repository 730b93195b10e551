import { describe, expect, test } from "vitest";
import { useSharedLedgers } from "../../testing/shared-ledgers.testing.ts";
import { createTestShell } from "../../testing/shell.ts";

const ledgers = useSharedLedgers();

async function createEmptyLedger(sheet = "--sheet flat") {
  const shell = createTestShell(await ledgers.fresh());
  const importCsv = (csv: string, flags = "", answers: readonly string[] = []) =>
    shell.run(`import a.csv --own --group Flat ${sheet} ${flags}`, { csv, answers });
  return { ...shell, importCsv };
}

const header = "Date,Description,Category,Cost,Currency,Ann Rao,Bea Lind,Carl Moe";
const file = (...rows: readonly string[]) => `${[header, ...rows].join("\n")}\n`;
const rentRow = "2026-10-01,Rent,Rent,900.00,EUR,600.00,-300.00,-300.00";
const totalRow = "2026-10-31,Total balance, , ,EUR,600.00,-300.00,-300.00";
const octoberCsv = file(rentRow, totalRow);
const retitledCsv = octoberCsv.replace("Rent,", "Rent October,");
const rentBalances = ["Ann Rao 600.00 EUR", "Bea Lind -300.00 EUR", "Carl Moe -300.00 EUR"];

describe("importing a row that changed since the last import", () => {
  test.each([
    ["title", "2026-10-01,October,Rent,900.00,EUR,600.00,-300.00,-300.00", "600.00"],
    ["cost", "2026-10-01,Rent,Rent,990.00,EUR,660.00,-330.00,-330.00", "660.00"],
    ["payer", "2026-10-01,Rent,Rent,900.00,EUR,-300.00,600.00,-300.00", "-300.00"],
    ["title and cost", "2026-10-01,Flat,Rent,990.00,EUR,660.00,-330.00,-330.00", "660.00"],
  ])(
    "fails without a terminal if the row's %s changed, and corrects the entry with --changed update",
    async (_, row, annBalance) => {
      const { importCsv, balances } = await createEmptyLedger();
      await importCsv(octoberCsv);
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
    "prompts at a terminal, and the answer %j gives exit code %i and a payer balance of %s",
    async (answer, status, annBalance) => {
      const { importCsv, balances } = await createEmptyLedger();
      await importCsv(octoberCsv);
      const imported = await importCsv(retitledCsv, "", [answer]);
      expect(imported.status).toBe(status);
      expect(imported.prompts).toEqual([
        expect.stringMatching(/ledger: 2026-10-01 Rent, .*\n {2}file: +2026-10-01 Rent October, /),
      ]);
      expect(await balances()).toContain(`Ann Rao ${annBalance} EUR`);
    },
  );

  test("shows the members' amounts if only the split was corrected", async () => {
    const { importCsv } = await createEmptyLedger();
    await importCsv(file(rentRow));
    const resplit = file(rentRow.replace("-300.00,-300.00", "-400.00,-200.00"));
    expect((await importCsv(resplit, "--changed update")).out).toMatch(
      /corrected entry 1: .*Bea Lind -300\.00 EUR.* is now .*Bea Lind -400\.00 EUR/,
    );
  });

  test("treats an identical row dated a month later as a new entry", async () => {
    const { importCsv } = await createEmptyLedger("");
    await importCsv(octoberCsv);
    const november = rentRow.replace("10-01", "11-01");
    expect((await importCsv(file(november))).out).toBe("Flat: 1 new entry, 0 already imported\n");
  });

  test("refuses an export without a sheet name that has lost its oldest row", async () => {
    const { importCsv } = await createEmptyLedger("");
    const tea = "2026-10-05,Tea,General,3.00,EUR,-1.00,2.00,-1.00";
    await importCsv(file(rentRow, tea));
    expect((await importCsv(file(tea, tea.replace("05", "09")))).err).toContain("lacks these rows");
  });

  test("reverses the entry of a removed row only with --drop-missing, and imports the row again if it reappears", async () => {
    const { importCsv, balances } = await createEmptyLedger();
    const csvWithBothRows = file(rentRow, "2026-10-05,Tea,General,3.00,EUR,-1.00,2.00,-1.00");
    await importCsv(csvWithBothRows);
    const withoutRow = await importCsv(octoberCsv);
    expect(withoutRow).toMatchObject({ status: 2, err: expect.stringContaining("2026-10-05 Tea") });
    expect(await importCsv(retitledCsv, "--drop-missing")).toMatchObject({ status: 0 });
    expect(await balances()).toEqual(rentBalances);
    expect((await importCsv(csvWithBothRows, "--changed update")).out).toContain(
      "1 new entry, 1 corrected",
    );
  });

  test("skips and reports a row whose entry was edited or deleted in evenly", async () => {
    const { importCsv, write, balances } = await createEmptyLedger();
    await importCsv(octoberCsv);
    await write("edit Rent --title Flat");
    expect((await importCsv(octoberCsv)).out).toContain(
      "row 2 is already imported: entry 3 keeps the changes made in evenly",
    );
    await write("delete Flat");
    const { status, out } = await importCsv(octoberCsv);
    expect(status).toBe(0);
    expect(out).toContain("skipped row 2: it was deleted in evenly (entry 4)");
    expect(out).toContain("Ann Rao: 0.00 EUR in the ledger, 600.00 EUR in the file");
    expect(await balances()).toEqual([]);
  });

  test("requires --changed if the row resembles a manually added entry, even with --drop-missing", async () => {
    const { importCsv, write } = await createEmptyLedger();
    await write(
      'group add Flat "Ann Rao" "Bea Lind" "Carl Moe"',
      'add Miete 900 EUR --paid "Ann Rao" --date 2026-10-01',
    );
    expect(await importCsv(octoberCsv, "--drop-missing")).toMatchObject({ status: 2 });
  });

  test("one undo reverts both the correction and the members that the import added, and the file can be imported again", async () => {
    const { importCsv, write, run, balances } = await createEmptyLedger();
    await importCsv(octoberCsv);
    const laterCsv = `${header},Dora\n${rentRow.replace("900.00", "950.00")},0\n2026-10-09,Tea,General,2,EUR,0,0,-1,1\n`;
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

describe("importing a file after a member was renamed", () => {
  test.each(["Bea Sato", "Trixi"])(
    "a column renamed to %s is rejected without a terminal, and causes a prompt at a terminal",
    async (name) => {
      const { importCsv, balances } = await createEmptyLedger();
      await importCsv(octoberCsv);
      const renamed = octoberCsv.replace("Bea Lind", name);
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

  test("a member who was renamed in evenly is still matched to their column", async () => {
    const { importCsv, write } = await createEmptyLedger();
    await importCsv(octoberCsv);
    await write('group rename "Bea Lind" Trixi --group Flat');
    expect((await importCsv(octoberCsv)).out).toBe("Flat: 0 new entries, 1 already imported\n");
  });
});

describe("importing an exported table that was edited in a spreadsheet", () => {
  async function setUpExportedTable() {
    const shell = await createEmptyLedger("");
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

  test("corrects no entry if the table has no ids", async () => {
    const { importCsv } = await setUpExportedTable();
    const table = `Date,Description,Category,Cost,Currency,Paid by,Ann,Bea,Carl
2026-10-02,Soap,Expense,12.00,EUR,Ann,8.00,-4.00,-4.00\n`;
    const { status, err } = await importCsv(table, "--drop-missing");
    expect([status, err.match(/--changed \w+/g)]).toEqual([2, ["--changed add"]]);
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
      "not in the file: 2026-10-02 Soap, 9.00 EUR (still counted; `evenly delete 1 --group Flat` reverses it)",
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

describe("reconciling an import with the file's totals", () => {
  const incomplete = file(rentRow, "2026-10-31,Total balance, , ,EUR,700.00,-350.00,-350.00");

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

  test("an unreadable total row causes a warning, but does not prevent the import", async () => {
    const { importCsv } = await createEmptyLedger();
    expect(await importCsv(file(rentRow, ",Total balance,,,EUR,#REF!,0,0"))).toMatchObject({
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

  test("a group whose fractional yen amounts sum to zero has no balances, even when imported in several steps", async () => {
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

  test("a group whose fractional yen amounts sum to zero has no balances after its printed events are applied", async () => {
    const { run, importCsv, balances } = await createEmptyLedger("");
    const { out, err } = await run("import a.csv --group Flat", { csv: settledCsv });
    expect(err).toContain("added “Rounding of fractional JPY”");
    expect(err).toMatch(/nothing was stored in a ledger: pass --own.* or --database URL\n$/);
    await run("apply a.csv --data own", { csv: out });
    expect(await balances()).toEqual([]);
    expect((await importCsv(settledCsv)).out).toContain("0 new entries, 7 already imported");
    expect(await balances()).toEqual([]);
  });

  test.each(["30.00", "-30.00"])(
    "a refund with the cost %s appears in the log as money returned to the payer",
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
