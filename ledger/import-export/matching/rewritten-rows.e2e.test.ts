import { describe, expect, test } from "vitest";
import { listPrintedCommands } from "../../testing/printed-commands.ts";
import { useSharedLedgers } from "../../testing/shared-ledgers.testing.ts";
import { createTestShell } from "../../testing/shell.ts";

const ledgers = useSharedLedgers();
const [drop, keep, update] = ["--drop-missing", "--keep-missing", "--changed update"];
const toCsv = (header: string, rows: readonly string[]) =>
  [header, ...rows.map((row) => `2026-${row}`)].join("\n");
const sheet = (...rows: string[]) => toCsv("Date,Description,Amount,Payer", rows);
const app = (...rows: string[]) => toCsv("Date,Description,Category,Cost,Currency,Ann,Bea", rows);
const toLine = (flags: string) => `import a.csv --own --group Flat ${flags}`;

/** Creates a group of Ann and Bea, and imports a file into it. */
async function createFlat(first: string, firstFlags = "") {
  const shell = createTestShell(await ledgers.fresh());
  await shell.write("group add Flat Ann Bea");
  const importCsv = (csv: string, flags = "") => shell.run(toLine(flags), { csv });
  expect(await importCsv(first, firstFlags)).toMatchObject({ status: 0 });
  return { ...shell, importCsv };
}

const [rent, dinner] = ["10-01,Rent,€900,Ann", "10-13,Dinner,€30,Bea"];
const [taxi, lunch] = ["10-14,Taxi,€12,Bea", "10-20,Lunch,€24,Bea"];
const october = sheet(rent, dinner, taxi);
const tickets = "10-03,Tickets,General,30.00,EUR,15.00,-15.00";
const pizza = "10-06,Pizza,General,20.00,EUR,-10.00,10.00";
const total = (ann: number) => `10-31,Total balance,,,EUR,${ann},${-ann}`;

describe("a corrected row in a file without --sheet", () => {
  // biome-ignore format: one case per line
  test.each<[string, string, string, string, number]>([
    ["the oldest row has a new date", october, sheet("10-02,Rent,€900,Ann", dinner, taxi), update, 429],
    ["the oldest row has a new date and amount", october, sheet("10-12,Rent,€920,Ann", dinner, taxi), "", 439],
    ["the oldest row has a new date and title", october, sheet("10-02,Rent October,€900,Ann", dinner, taxi, lunch), drop, 417],
    ["every payer has changed", sheet(rent, dinner), sheet("10-01,Rent,€900,Bea", "10-13,Dinner,€30,Ann"), `${update} ${drop}`, -435],
    ["an export's only row has a new date", app(tickets), app(tickets.replace("10-03", "10-02"), pizza), update, 5],
    ["an export's only row was rewritten", app(tickets), app("10-03,Cinema,General,40.00,EUR,20.00,-20.00", pizza), drop, 10],
    ["the file has also dropped its oldest row", october, sheet(dinner, "10-14,Taxi,€16,Bea", lunch), drop, 415],
  ])("is refused if %s, and a printed command corrects it", async (...[, first, csv, flags, ann]) => {
    const { importCsv, run, balances } = await createFlat(first);
    const { status, err } = await importCsv(csv, flags);
    expect(status).toBe(2);
    const command = listPrintedCommands(err).find((it) => it.includes("update") && !it.includes(drop));
    expect(await run(command?.join(" ") ?? "", { csv })).toMatchObject({ status: 0 });
    expect(await balances()).toContain(`Ann ${ann}.00 EUR`);
  });

  test.each([
    sheet(dinner, "10-14,Taxi,€16,Bea", lunch),
    sheet("10-14,Dinner,€30,Bea", taxi, lunch, "10-25,Soap,€4,Ann"),
  ])("gets only commands that work, and that name their reversals: %#", async (csv) => {
    const first = sheet(rent, dinner, taxi, lunch);
    const { err } = await (await createFlat(first)).importCsv(csv, drop);
    const remedies = [...err.matchAll(/^(.*):\n {2}evenly (import .*)$/gm)];
    expect(remedies).toHaveLength(3);
    for (const [, purpose = "", line = ""] of remedies) {
      const { status, out } = await (await createFlat(first)).run(line, { csv });
      expect([status, out.includes("(reversed)")], line).toEqual([
        0,
        /reverse (?!nothing)/.test(purpose),
      ]);
    }
  });

  test("is refused with --drop-missing if an export has replaced every row", async () => {
    const { importCsv } = await createFlat(app(tickets));
    const csv = app(pizza.replace("10-06", "10-01"), pizza);
    expect(await importCsv(csv, drop)).toMatchObject({ status: 2 });
  });

  test("is not seen in next month's rent", async () => {
    const { importCsv } = await createFlat(sheet(rent));
    expect(await importCsv(sheet("11-01,Rent,€900,Ann"), update)).toMatchObject({ status: 0 });
  });
});

describe("balances that differ from a file's totals", () => {
  const corrected = app("10-03,Tickets,General,40.00,EUR,20.00,-20.00", pizza, total(10));

  // biome-ignore format: one case per line
  test.each<[string, string, string, string, number]>([
    ["a kept row", "", app(tickets, total(15)), keep, 1],
    ["a kept row of a named sheet", "--sheet a", app(tickets, total(15)), `--sheet a ${keep}`, 1],
    ["a row that counts twice", "", corrected, `--changed add ${keep}`, 1],
    ["another period", "", app(tickets.replace("10-03", "10-23"), total(15)), "", 0],
    ["an entry that was added by hand", "--sheet a", app(tickets, total(15)), `--sheet a ${drop}`, 0],
  ])("because of %s give the same exit code at each import", async (...[, firstFlags, csv, flags, status]) => {
    const { importCsv, write } = await createFlat(app(tickets, pizza), firstFlags);
    await write("add Tea 4 EUR --paid Bea --date 2026-10-04");
    const expected = { status, out: expect.stringContaining("the balances differ") };
    for (const _ of [1, 2]) expect(await importCsv(csv, flags)).toMatchObject(expected);
  });
});

describe("an export beside a separate file within its dates", () => {
  const bus = "10-09,Bus,General,8.00,EUR,4.00,-4.00";
  const soap = sheet("10-04,Soap,€12,Bea");

  // biome-ignore format: one case per line
  test.each([
    ["a plain sheet", soap, "", ""],
    ["a plain sheet, with --drop-missing", soap, "", drop],
    ["a plain sheet with a row of the same date and cost", sheet("10-06,Soap,€20,Ann", "10-07,Wine,€32,Bea"), "", ""],
    ["a named plain sheet", soap, "--sheet a", ""],
    ["a named export", app("10-04,Soap,General,12.00,EUR,-6.00,6.00"), "--sheet a", ""],
  ])("is accepted, also after it has gained a row: %s", async (_, other, otherFlags, flags) => {
    const { importCsv, balances } = await createFlat(other, otherFlags);
    for (const csv of [app(tickets, pizza, total(5)), app(tickets, pizza, bus, total(9))])
      expect(await importCsv(csv, flags)).toMatchObject({ status: 0 });
    expect(await balances()).toContain("Ann 3.00 EUR");
  });
});

describe("monthly exports with totals and only the rent", () => {
  const month = (number: number) =>
    app(`${number}-01,Rent,General,900.00,EUR,450.00,-450.00`, total(450));

  test.each([
    [update, 450],
    ["--changed add", 900],
  ])("get through with the printed command that has %s", async (flag, ann) => {
    const { follow, balances } = await createFlat(month(10));
    expect(await follow(toLine(""), flag, { csv: month(11) })).toMatchObject({ status: 0 });
    expect(await balances()).toContain(`Ann ${ann}.00 EUR`);
  });

  test("are separate if each has a name", async () => {
    const { importCsv } = await createFlat(month(10), "--sheet a");
    expect(await importCsv(month(11), "--sheet b")).toMatchObject({ status: 0 });
  });
});

test.each([
  [keep, sheet(rent, dinner), 435],
  ["--changed add", sheet(rent, dinner, "10-14,Taxi,€16,Bea"), 427],
])("--drop-missing is refused while an entry that %s kept still counts", async (flag, csv, ann) => {
  const { importCsv, follow, write, balances } = await createFlat(october, "--sheet a");
  await importCsv(csv, `--sheet a ${flag}`);
  const flags = `--sheet a ${drop}`;
  expect((await importCsv(csv, flags)).err).toContain("entry 3, which an earlier import kept");
  expect(await follow(toLine(flags), keep, { csv })).toMatchObject({ status: 0 });
  await write("delete 3");
  expect(await importCsv(csv, flags)).toMatchObject({ status: 0 });
  expect(await balances()).toContain(`Ann ${ann}.00 EUR`);
});

describe("a redated row in a file without --sheet", () => {
  const older = ["09-05,Lamp,€30,Ann", "09-20,Paint,€45,Ann", "10-02,Rug,€60,Ann"];
  const shared = ["10-21,Soap,€6,Ann", "10-28,Wine,€12,Ann"];
  const later = ["11-09,Kettle,€24,Ann", "11-30,Bulbs,€9,Ann"];

  test("is asked about if a rolling file repeats any earlier row", async () => {
    const { importCsv } = await createFlat(sheet(...older, "10-19,Plumber,€120,Ann", ...shared));
    expect(await importCsv(sheet(...shared, "10-22,Plumber,€120,Ann", ...later))).toMatchObject({
      status: 2,
      err: expect.stringContaining("2026-10-19 Plumber"),
    });
  });

  test("is not assumed if the expense recurs", async () => {
    const coffees = ["10-18,Coffee,€3,Ann", "10-19,Coffee,€3,Ann"];
    const { importCsv } = await createFlat(sheet(...older, ...coffees, ...shared));
    expect(await importCsv(sheet(...shared, "10-22,Coffee,€3,Ann", ...later))).toMatchObject({
      status: 0,
      out: expect.stringContaining("3 new entries"),
    });
  });

  test("is asked about if it is the only row of an export that had a sheet name", async () => {
    const { importCsv } = await createFlat(app(tickets, total(15)), "--sheet app");
    const redated = app(tickets.replace("10-03", "10-20"), total(15));
    expect(await importCsv(redated)).toMatchObject({ status: 2 });
  });
});
