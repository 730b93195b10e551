import { describe, expect, test } from "vitest";
import { nightly } from "../../../../tests/support/nightly.ts";
import { useSharedLedgers } from "../../../testing/shared-ledgers.testing.ts";
import { createTestShell } from "../../../testing/shell.ts";

const ledgers = useSharedLedgers();

/** Creates a ledger and imports the given files. */
async function createLedger(...files: readonly string[]) {
  const ledger = await ledgers.fresh();
  const shell = createTestShell(ledger);
  const importCsv = (csv: string, flags = "") =>
    shell.run(`import a.csv --own --group Flat ${flags}`, { csv });
  for (const csv of files)
    expect(await importCsv(csv, "--changed add")).toMatchObject({ status: 0 });
  return { ...shell, ledger, importCsv };
}

const file = (...rows: readonly string[]) =>
  `${["Date,Description,Category,Cost,Currency,Ann,Bea", ...rows].join("\n")}\n`;
/** Returns an expense that gives Ann the balance `net`. */
const row = (day: string, title: string, net: number, currency = "EUR") =>
  `2026-${day},${title},General,${2 * Math.abs(net)},${currency},${net},${-net}`;
const total = (net: number) => `2026-12-01,Total balance, , ,EUR,${net},${-net}`;
const [deposit, bread] = [row("03-01", "Deposit", 450), row("03-05", "Bread", -2)];
const breadBalances = ["Ann -2.00 EUR", "Bea 2.00 EUR"];

describe("importing an export with totals whose oldest row changed", () => {
  test.each([
    ["was deleted", deposit],
    ["was deleted and was the only one in its currency", row("03-01", "Deposit", 450, "USD")],
  ])("if it %s, exits with 1 and names it, and --drop-missing reverses it", async (_, oldest) => {
    const { importCsv, balances } = await createLedger(file(oldest, bread));
    expect(await importCsv(file(bread, total(-2)))).toMatchObject({
      status: 1,
      out: expect.stringContaining("no longer in the file: 2026-03-01 Deposit"),
    });
    expect(await importCsv(file(bread, total(-2)), "--drop-missing")).toMatchObject({ status: 0 });
    expect(await balances()).toEqual(breadBalances);
  });

  test("if its date and cost changed, it is a correction", async () => {
    const { importCsv, balances } = await createLedger(file(deposit, bread));
    const edited = file(bread, row("04-20", "Deposit", 400), total(398));
    expect((await importCsv(edited)).err).toContain("row 3 looks like a correction of entry 1");
    expect(await importCsv(edited, "--changed update")).toMatchObject({ status: 0 });
    expect(await balances()).toEqual(["Ann 398.00 EUR", "Bea -398.00 EUR"]);
  });

  test("drops only the entries that make the totals agree, and keeps an earlier settled period", async () => {
    const january = file(row("01-02", "Skis", 70), row("01-20", "Hut", -70));
    const { importCsv, balances } = await createLedger(january, file(deposit, bread, total(448)));
    const { status, out } = await importCsv(file(bread, total(-2)), "--drop-missing");
    expect(status).toBe(0);
    expect(out).not.toMatch(/Skis|Hut/);
    expect(await balances()).toEqual(breadBalances);
  });

  test.each([
    ["an entry", "add Soap 6 EUR --paid Ann", "451.00"],
    ["a deletion", "delete Bread", "450.00"],
  ])(
    "keeps it, names it and exits with 1 if %s in evenly would leave a difference anyway",
    async (_, command, annBalance) => {
      const { importCsv, write, balances } = await createLedger(file(deposit, bread));
      await write(command);
      expect(await importCsv(file(bread, total(-2)), "--drop-missing")).toMatchObject({
        status: 1,
        out: expect.stringMatching(/older than .* Deposit, .*`evenly delete 1`/),
      });
      expect(await balances()).toContain(`Ann ${annBalance} EUR`);
      await write("delete 1");
      expect(await importCsv(file(bread, total(-2)))).toMatchObject({ status: 0 });
    },
  );
});

describe("importing the next month's file with a weekly expense", () => {
  const cleaner = (day: string) => row(day, "Cleaner", 30);
  const october = file(cleaner("10-22"), cleaner("10-29"));

  test("adds the rows, and drops nothing with --drop-missing", async () => {
    const { importCsv } = await createLedger(october);
    expect(await importCsv(file(cleaner("11-05")), "--drop-missing")).toMatchObject({
      status: 0,
      out: "Flat: 1 new entry, 0 already imported\n",
    });
  });

  test.each([
    ["that month", 30],
    ["both months", 90],
  ])("corrects nothing if the file has the total of %s", async (_, net) => {
    const { importCsv, balances } = await createLedger(october);
    await importCsv(file(cleaner("11-05"), total(net)), "--changed update");
    expect(await balances()).toContain("Ann 90.00 EUR");
  });
});

test("a file without totals that repeats earlier rows lists an older entry that it lacks", async () => {
  const { importCsv } = await createLedger(file(deposit, bread));
  expect((await importCsv(file(bread, row("04-20", "Deposit", 450)))).out).toMatch(
    /older than .* Deposit, .*`evenly delete 1`/,
  );
});

test("--drop-missing reverses Cospend's oldest bill once it is in the trash bin", async () => {
  const bills = (isDeleted: number) =>
    `what,amount,date,payer_name,payer_weight,owers,deleted\nOld,50,2026-03-01,Ann,1,Bea,${isDeleted}\nBread,2,2026-03-05,Bea,1,Ann,0\n`;
  const { importCsv, balances } = await createLedger();
  await importCsv(bills(0), "--currency EUR");
  expect(await importCsv(bills(1), "--currency EUR --drop-missing")).toMatchObject({ status: 0 });
  expect(await balances()).toEqual(breadBalances);
});

test("a member whose addition was undone rejoins from an exported table only if a new row involves them", async () => {
  const { importCsv, write, run } = await createLedger();
  await write(
    "group add Flat Ann Bea",
    "add Rent 10 EUR --paid Ann",
    "group add Flat Emil",
    "undo",
  );
  const table = (await run("export --to table")).out;
  expect((await importCsv(table)).out).toBe("Flat: 0 new entries, 1 already imported\n");
  expect((await run("group list")).out).toBe("Flat: Ann and Bea\n");
  await importCsv(`${table}2026-12-01,Tea,Expense,2,EUR,Ann,1,0,-1,\n`);
  expect((await run("group list")).out).toBe("Flat: Ann, Bea and Emil\n");
});

describe("importing one file per period", () => {
  const october = file(row("10-01", "Rent", 450), row("10-15", "Food", 10));
  const november = file(row("11-01", "Rent", 450), row("11-15", "Food", 20));

  test("--drop-missing with an earlier file corrects its period and keeps the later one", async () => {
    const { importCsv, balances } = await createLedger(october, november);
    const { status, out } = await importCsv(file(row("10-01", "Rent", 400)), "--drop-missing");
    expect(await balances()).toContain("Ann 870.00 EUR");
    expect(status).toBe(0);
    expect(out).toContain("kept 2 entries from the files of later periods");
  });

  test("the rows of an earlier file do not correct the later period", async () => {
    const { importCsv, balances } = await createLedger(november);
    await importCsv(october, "--drop-missing");
    expect(await balances()).toContain("Ann 930.00 EUR");
  });

  test("--drop-missing still reverses the newest row of a growing file", async () => {
    const { importCsv, balances } = await createLedger(
      file(bread),
      file(bread, row("11-01", "Rent", 450)),
    );
    await importCsv(file(bread), "--drop-missing");
    expect(await balances()).toEqual(breadBalances);
  });
});

describe.each([
  ["this release", undefined],
  ["release 0.8.0", "{listing}"],
  ["release 0.4.0", "{listing,repeatedDays}"],
  ["release 0.3.0", "{listing,repeatedDays,firstDay}"],
])("--drop-missing after imports by %s", (_, newerFields) => {
  /** Imports files, and leaves their notes as that release wrote them. */
  async function createOlderLedger(...files: readonly string[]) {
    const shell = await createLedger(...files);
    if (newerFields === undefined) return shell;
    await shell.ledger.transaction("owner", (session) =>
      session.script(`alter table outbox disable trigger outbox_append_only;
        update outbox set payload = payload - '${newerFields}'::text[] where event_type = 'file.imported'`),
    );
    return shell;
  }
  const [rent, power] = [row("09-01", "Rent", 400), row("09-30", "Power", 20)];
  const [nextRent, water] = [row("10-01", "Rent", 400), row("10-05", "Water", 15)];
  const [september, october] = [file(rent, power, total(420)), file(nextRent, water, total(415))];
  const lateWater = file(row("09-30", "Taxi", -5), water);

  type PeriodCase = readonly [
    title: string,
    files: readonly string[],
    csv: string,
    balance: string,
  ];
  // biome-ignore format: one case per line
  const furtherCases: readonly PeriodCase[] = [
    ["the previous period", [october], september, "835.00"],
    ["the earlier period again", [september, october], september, "835.00"],
    ["the earlier period again, which loses only the later rows within its dates", [september, lateWater], september, "435.00"],
    ["the next period, where each has one recurring row", [file(rent, total(400))], file(nextRent, total(400)), "800.00"],
    ["a period without its first row", [september, october], file(water, total(15)), "435.00"],
    ["a period without its last row", [september, october], file(rent, total(400)), "815.00"],
  ];

  // biome-ignore format: one case per line
  test.each<PeriodCase>([
    ["the next period", [september], october, "835.00"],
    ["the later period again, after the earlier one", [october, september], october, "835.00"],
    ["the earlier period again, without totals", [september, october], file(rent, power), "835.00"],
    ...(newerFields === undefined ? furtherCases : nightly(...furtherCases)),
  ])("keeps the other period and exits with 0 for the file of %s", async (_, files, csv, annBalance) => {
    const { importCsv, balances } = await createOlderLedger(...files);
    expect(await importCsv(csv, "--drop-missing")).toMatchObject({ status: 0 });
    expect(await balances()).toContain(`Ann ${annBalance} EUR`);
  });

  test("reverses the newest row of a growing file, or lists it if the ledger does not show that the file grew", async () => {
    const { importCsv } = await createOlderLedger(file(rent), file(rent, water));
    expect((await importCsv(file(rent, total(400)), "--drop-missing")).out).toContain(
      newerFields?.includes("firstDay") ? "`evenly delete 2`" : "Water, 30.00 EUR (reversed)",
    );
  });
});

describe("importing a file with totals that lacks an older entry", () => {
  test("lists it with its delete command and exits with 0 if it came from an unrelated file", async () => {
    const { importCsv } = await createLedger(file(deposit, row("03-02", "Keys", 5)));
    expect(await importCsv(file(bread, total(-2)))).toMatchObject({
      status: 0,
      out: expect.stringMatching(/another period's file: .* Deposit, .*`evenly delete 1`/),
    });
  });

  test("reverses it if a later version of the file added it", async () => {
    const { importCsv, balances } = await createLedger(file(bread), file(deposit, bread));
    expect(await importCsv(file(bread, total(-2)), "--drop-missing")).toMatchObject({ status: 0 });
    expect(await balances()).toEqual(breadBalances);
  });

  test.each([
    ["a related file only repeated it", [file(deposit), file(deposit, bread)]],
    ["its file has only a similar row", [file(deposit, row("03-05", "Bread", -3))]],
  ])("keeps it and exits with 1 if %s", async (_, files) => {
    const { importCsv, balances } = await createLedger(...files);
    expect(await importCsv(file(bread, total(-2)), "--drop-missing")).toMatchObject({ status: 1 });
    expect(await balances()).toContain("Ann 448.00 EUR");
  });
});

test("a sum of the rows with a date and a cost is rejected, but an expense called Total is not", async () => {
  const { importCsv } = await createLedger();
  expect(await importCsv(file(deposit, bread, "2026-03-31,Total,,904,EUR,448,-448"))).toMatchObject(
    {
      status: 2,
      err: expect.stringContaining("row 4: the row is the sum of the rows above it"),
    },
  );
  const fuel = (day: string) => `2026-03-${day},Total,,50,EUR,25,-25`;
  expect(await importCsv(file(fuel("01"), fuel("08"), fuel("15")))).toMatchObject({ status: 0 });
});

test.each([
  ["a new group", []],
  ["a group that has one of them", [file(bread).replace("Ann", "Rene")]],
])("two columns that differ only in accents become two members of %s", async (_, files) => {
  const { importCsv, balances } = await createLedger(...files);
  const csv = `Date,Description,Category,Cost,Currency,Rene,Bea,René\n${bread},0\n2026-03-06,Tea,General,2,EUR,0,-1,1\n`;
  expect(await importCsv(csv)).toMatchObject({ status: 0 });
  expect(await balances()).toEqual(["Bea 1.00 EUR", "Rene -2.00 EUR", "René 1.00 EUR"]);
});

test("--recorded-until accepts a timestamp with an offset", async () => {
  const { run } = await createLedger(file(bread));
  const until = (time: string) => run(`balances --recorded-until ${time}`);
  expect((await until("2999-01-01T09:00:00+09:00")).out).toContain("-2.00 EUR");
  expect(await until("2999-01-01T09:00:00+09:00")).toEqual(await until("2999-01-01T00:00:00.000Z"));
  for (const time of ["2999-01-01T09:00:00", "2999-02-30T09:00:00Z"])
    expect(await until(time)).toMatchObject({ status: 2 });
});
