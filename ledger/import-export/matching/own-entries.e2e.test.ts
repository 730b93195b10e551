import { describe, expect, test } from "vitest";
import { useSharedLedgers } from "../../testing/shared-ledgers.testing.ts";
import { createTestShell } from "../../testing/shell.ts";

const ledgers = useSharedLedgers();
const update = "--sheet a --changed update";

/** Creates a group of Ann and Bea, and imports a sheet for each list of rows. */
async function createFlat(...sheets: readonly (readonly string[])[]) {
  const shell = createTestShell(await ledgers.fresh());
  await shell.write("group add Flat Ann Bea");
  const importRows = (rows: readonly string[], flags = "") =>
    shell.run(`import a.csv --own --group Flat --currency EUR ${flags}`, {
      csv: ["Date,Description,Amount,Payer", ...rows.map((row) => `2026-${row}`)].join("\n"),
    });
  for (const rows of sheets) expect(await importRows(rows)).toMatchObject({ status: 0 });
  return { ...shell, importRows };
}

describe("a new row with the date and description of an entry from before Cy joined", () => {
  const taxi = (amount: number, payer: string) => `12-01,Taxi,${amount},${payer}`;
  const old = taxi(60, "Ann");

  // biome-ignore format: one case per line
  test.each([
    ["above the old row", [taxi(90, "Cy"), old], "", ["Bea -60", "Cy 60"]],
    ["below the old row", [old, taxi(90, "Cy")], "", ["Bea -60", "Cy 60"]],
    ["of the same payer", [taxi(90, "Ann"), old], "", ["Ann 90", "Bea -60", "Cy -30"]],
    ["a copy of the old row", [old, old], "", ["Ann 70", "Bea -50", "Cy -20"]],
    ["a copy in lower case", [old, "12-01,taxi,60,Ann"], "", ["Ann 70", "Bea -50", "Cy -20"]],
    ["in a file of its own", [taxi(90, "Cy")], "--changed add", ["Bea -60", "Cy 60"]],
    ["above the old row, whose amount changed", [taxi(90, "Cy"), taxi(80, "Ann")], update, ["Ann 10", "Bea -70", "Cy 60"]],
    ["above the old row, whose payer changed", [taxi(90, "Cy"), taxi(60, "Bea")], update, ["Ann -60", "Cy 60"]],
  ])("is split among all three if it is %s, and is recognized afterwards", async (_, rows, flags, expected) => {
    const { importRows, write, balances } = await createFlat();
    await importRows([old], flags === update ? "--sheet a" : "");
    await write("group add Flat Cy");
    expect(await importRows(rows, flags)).toMatchObject({ status: 0 });
    expect(await balances()).toEqual(expected.map((balance) => `${balance}.00 EUR`));
    await write("group add Flat Di");
    expect((await importRows(rows.toReversed())).out).toContain(`0 new entries, ${rows.length} already imported`);
  });
});

test("a row without sharers is recognized beside an older entry that differs only in its sharers", async () => {
  const { run } = await createFlat();
  const csv = "Date,Description,Amount,Payer,For\n2026-12-01,Taxi,60 EUR,Ann,";
  const command = "import a.csv --own --group Flat --changed add";
  await run(command, { csv: `${csv}Bea` });
  await run("group add Flat Cy --yes");
  expect((await run(command, { csv })).out).toContain("1 new entry");
  expect((await run(command, { csv })).out).toContain("0 new entries");
});

test("a correction prints the shares that it recorded, including the odd cent", async () => {
  const { importRows, write, run } = await createFlat();
  await write("group add Flat Cy");
  const paidBy = (payer: string) => [..."123456789"].map((day) => `12-0${day},Food,71.15,${payer}`);
  await importRows(paidBy("Cy"), "--sheet a");
  const { out } = await importRows(paidBy("Ann"), update);
  const table = await run("export --to table --group Flat");
  const printed = [...out.matchAll(/is now .*Ann (\S+) EUR, Bea (\S+) EUR, Cy (\S+) EUR/g)];
  expect(printed.map((match) => match.slice(1).join())).toEqual(
    table.out.match(/47\.4\d,[^,]+,[^,]+/g),
  );
});

describe("a row that resembles January's rent", () => {
  const [soap, rent] = ["01-10,Soap,4,Bea", "01-31,Rent,900,Ann"];
  const [nextRent, bulbs] = ["02-02,Rent,900,Ann", "02-14,Bulbs,6,Bea"];

  test.each(["", "--changed update --drop-missing"])(
    "is added from February's file with the options %j",
    async (flags) => {
      const { importRows, balances } = await createFlat([soap, rent]);
      expect(await importRows([nextRent, bulbs], flags)).toMatchObject({ status: 0, err: "" });
      expect(await importRows([nextRent, bulbs], flags)).toMatchObject({ status: 0, err: "" });
      expect(await balances()).toContain("Ann 895.00 EUR");
    },
  );

  test("corrects the rent in a new version of its sheet", async () => {
    const { importRows, balances } = await createFlat();
    await importRows([soap, rent], update);
    expect(await importRows([soap, nextRent], update)).toMatchObject({ status: 0, err: "" });
    expect(await balances()).toContain("Ann 448.00 EUR");
  });

  test("corrects a rent that was added by hand only with --sheet", async () => {
    const { importRows, write, balances } = await createFlat();
    await write("add Rent 900 EUR --paid Ann --date 2026-01-31");
    expect((await importRows([nextRent, bulbs], "--changed update")).err).toContain(update);
    await importRows([nextRent, bulbs], update);
    expect(await balances()).toContain("Ann 447.00 EUR");
  });
});

describe("one sheet per month", () => {
  const drop = "--drop-missing";
  const october = ["10-01,Rent,900,Ann", "10-20,Gas,60,Bea", "10-28,Food,30,Bea"];
  const [rent, soap, lamp] = ["11-02,Rent,900,Ann", "11-20,Soap,4,Bea", "10-18,Lamp,20,Bea"];

  // biome-ignore format: one case per line
  test.each([
    ["adds a late receipt", [], [rent, lamp], "", 845],
    ["adds a late receipt with --drop-missing", [], [rent, lamp], drop, 845],
    ["adds its own gas bill after a late receipt", [[lamp, rent], [lamp, rent, soap]], [lamp, rent, soap, "11-21,Gas,60,Bea"], "--changed update", 813],
    ["is imported again", [[rent, soap]], [rent, soap], "", 853],
  ])("November's sheet %s, and neither changes nor lists October's entries", async (...[, sheets, rows, flags, annBalance]) => {
    const { importRows, balances } = await createFlat(october, ...sheets);
    const { status, out } = await importRows(rows, flags);
    expect(await balances()).toContain(`Ann ${annBalance}.00 EUR`);
    expect(out).not.toMatch(/Gas|Food|still counted/);
    expect(status).toBe(0);
  });

  test.each([
    ["date and title", "10-20,Gas,20,Ann", 865],
    ["date and amount", "10-20,Lamp,60,Ann", 885],
    ["first date and title", "10-01,Rent,20,Bea", 845],
  ])("adds another payer's late receipt with October's %s", async (_, late, annBalance) => {
    const { importRows, balances } = await createFlat(october);
    expect(await importRows([late, rent], drop)).toMatchObject({ status: 0, err: "" });
    expect(await balances()).toContain(`Ann ${annBalance}.00 EUR`);
  });

  test.each([
    ["date, title and payer", "10-20,Gas,20,Bea", 845],
    ["date, amount and payer", "10-20,Lamp,60,Bea", 825],
    ["first date, title and payer", "10-01,Rent,20,Ann", 865],
  ])("--drop-missing asks about a late receipt with October's %s", async (_, late, annBalance) => {
    const { importRows, balances } = await createFlat(october);
    expect(await importRows([late, rent], drop)).toMatchObject({
      status: 2,
      err: expect.stringContaining("row 2 looks like a correction"),
    });
    for (const flags of [`${drop} --changed add`, drop]) {
      expect((await importRows([late, rent], flags)).out).not.toContain("no longer in the file");
      expect(await balances()).toContain(`Ann ${annBalance}.00 EUR`);
    }
  });

  test("October's sheet reverses nothing from a growing sheet with a late receipt", async () => {
    const { importRows, balances } = await createFlat(october, [lamp, rent], [lamp, rent, soap]);
    await importRows(october, drop);
    expect(await balances()).toContain("Ann 843.00 EUR");
  });

  test.each(["--changed update", drop])(
    "a sheet that starts with October's last row keeps October with %s",
    async (flags) => {
      const { importRows, balances } = await createFlat(october);
      const november = [...october.slice(-1), rent, soap];
      await importRows(november, flags);
      expect((await importRows(november, flags)).out).not.toContain("still counted");
      expect(await balances()).toContain("Ann 853.00 EUR");
    },
  );
});

test.each([
  ["month-first", "day-first"],
  ["day-first", "month-first"],
])(
  "a sheet that is imported as %s and then as %s is refused, and the printed command corrects its dates",
  async (wrong, right) => {
    const { run, follow, balances } = await createFlat();
    const csv = "Date,Description,Amount,Payer\n01/11/2026,Rent,€900,Ann\n03/11/2026,Gas,€60,Bea";
    const command = "import a.csv --own --group Flat --dates";
    await run(`${command} ${wrong}`, { csv });
    expect((await follow(`${command} ${right}`, "update", { csv })).out).toContain("2 corrected");
    expect(await balances()).toContain("Ann 420.00 EUR");
  },
);

describe("a file with fractional yen that only resembles an earlier one", () => {
  const toCsv = (rows: readonly string[]) =>
    ["Date,Description,Category,Cost,Currency,Ann,Bea", ...rows].join("\n");
  const payments = (day: string) =>
    Array(10).fill(`2026-10-${day},Tea,Payment,1.40,JPY,1.40,-1.40`);
  const rent = (share: number) => `2026-10-01,Rent,General,${2 * share},EUR,${share},-${share}`;

  test.each([
    ["within", "--changed add", "02"],
    ["after", "--changed add", "20"],
    ["within", "--changed add --keep-missing", "02"],
    ["after", "--changed add --keep-missing", "20"],
  ])("writes nothing again, with a rounding entry %s its dates and %s", async (_, flags, day) => {
    const { run } = await createFlat();
    const command = "import a.csv --own --group Flat";
    await run(command, { csv: toCsv([rent(400), ...payments(day)]) });
    const csv = toCsv([rent(450), "2026-10-05,Bus,General,30,JPY,10.10,-10.10"]);
    expect(await run(`${command} ${flags}`, { csv })).toMatchObject({ status: 0 });
    const { out: log } = await run("log");
    expect(log).toContain("Rounding of fractional JPY");
    expect(await run(command, { csv })).toMatchObject({ status: 0 });
    expect((await run("log")).out).toBe(log);
  });
});

test("two corrected rows whose shares differ by less than a yen are both recognized afterwards", async () => {
  const { run } = await createFlat();
  const toCsv = (...rows: string[]) =>
    `Date,Description,Category,Cost,Currency,Ann,Bea,Cy\n${rows.join("\n")}`;
  const earlier = toCsv(
    "2026-10-01,Rent,General,1000,JPY,666.68,-333.34,-333.34",
    "2026-10-02,Rent,General,1000,JPY,1000,-500,-500",
    "2026-10-01,Bus,General,30,JPY,-10,20,-10",
  );
  const csv = toCsv(
    "2026-11-20,Tea,General,1000,JPY,666.68,-333.34,-333.34",
    "2026-11-20,Tea,General,1000,JPY,666.66,-333.33,-333.33",
    "2026-10-01,Bus,General,30,JPY,-10,20,-10",
  );
  // The ids decide who gets the odd yen, and they differ by group.
  for (const group of "ABCDEFGHIJKL") {
    const command = `import a.csv --own --group Trip${group} --sheet a`;
    await run(command, { csv: earlier });
    expect((await run(`${command} --drop-missing`, { csv })).out).toContain("2 corrected");
    expect((await run(command, { csv })).out).toContain("3 already imported");
  }
});
