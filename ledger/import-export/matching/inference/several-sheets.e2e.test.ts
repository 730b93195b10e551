import { describe, expect, test } from "vitest";
import { useSharedLedgers } from "../../../testing/shared-ledgers.testing.ts";
import { createTestShell } from "../../../testing/shell.ts";

const ledgers = useSharedLedgers();
const [drop, update] = ["--drop-missing", "--changed update"];

/** Creates a group of Ann and Bea, and imports a sheet for each list of rows. */
async function createFlat(...sheets: readonly (readonly string[])[]) {
  const ledger = await ledgers.fresh();
  const shell = createTestShell(ledger);
  await shell.write("group add Flat Ann Bea");
  const importRows = (rows: readonly string[], flags = "") =>
    shell.run(`import a.csv --own --group Flat --currency EUR ${flags}`, {
      csv: ["Date,Description,Amount,Payer", ...rows.map((row) => `2026-${row}`)].join("\n"),
    });
  for (const rows of sheets) expect(await importRows(rows)).toMatchObject({ status: 0 });
  const countEvents = async () =>
    (await ledger.transaction("owner", (session) => session.query("select 1 from outbox", [])))
      .length;
  const removeListings = () =>
    ledger.transaction("owner", (session) =>
      session.script(`alter table outbox disable trigger outbox_append_only;
        update outbox set payload = payload - 'listing' where event_type = 'file.imported'`),
    );
  return { ...shell, importRows, countEvents, removeListings };
}

const [rent, food, water] = ["01-01,Rent,900,Ann", "01-12,Food,30,Bea", "01-27,Water,40,Bea"];
const [nextRent, soap, gas] = ["02-01,Rent,900,Ann", "02-09,Soap,4,Bea", "02-15,Gas,96,Bea"];
const [lamp, heating] = ["01-22,Lamp,20,Bea", "01-31,Heating,300,Bea"];
const january = [rent, food, water];
const february = [nextRent, soap, gas];
const lateFebruary = [lamp, ...february];

describe.each([
  ["this release", false],
  ["release 0.8.0", true],
])("after imports by %s", (_, isOlder) => {
  // biome-ignore format: one case per line
  test.each([
    ["February's unchanged sheet keeps the row that January's gained", [january, lateFebruary, [...january, heating]], lateFebruary, drop, 655],
    ["a late receipt on the day of another payer's purchase corrects nothing", [january], ["01-12,Food,18,Ann", ...february], update, 824],
    ["a receipt that moved to January's sheet leaves February's rows", [january, lateFebruary], [...january, lamp], drop, 805],
    ["a receipt that moved from a sheet of two rows leaves the other", [january, [lamp, nextRent]], [...january, lamp], drop, 855],
    ["a late receipt does not make February's rent resemble January's", [january], lateFebruary, "", 805],
    ["a further late receipt says nothing of January's rent", [january, february], [...february, "01-12,Food,18,Ann"], "--changed add", 824],
    ["a growing sheet reverses a row of its first version", [january, [...january, ...february]], [rent, water, ...february], drop, 830],
    ["a sheet whose amounts all changed corrects them", [[rent, food]], ["01-01,Rent,800,Ann", "01-12,Food,20,Bea"], drop, 390],
    ["an overlapping sheet reverses only within its dates", [[...january, heating, ...february]], [nextRent, gas, "03-01,Tea,2,Ann"], drop, 668],
  ])("%s, and writes nothing again", async (...[, sheets, rows, flags, annBalance]) => {
    const { importRows, balances, countEvents, removeListings } = await createFlat(...sheets);
    if (isOlder) await removeListings();
    const { status, out, err } = await importRows(rows, flags);
    expect(await balances()).toContain(`Ann ${annBalance}.00 EUR`);
    expect({ status, err }).toEqual({ status: 0, err: "" });
    expect(out).not.toMatch(/01-01 Rent.*counted|Food.*counted/);
    const count = await countEvents();
    await importRows(rows, flags);
    expect(await countEvents()).toBe(count);
  });

  test("unchanged sheets write nothing at all", async () => {
    const sheets = [january, lateFebruary, [...january, heating]];
    const { importRows, countEvents, removeListings } = await createFlat(...sheets);
    if (isOlder) await removeListings();
    const count = await countEvents();
    for (const rows of sheets.slice(1)) await importRows(rows, drop);
    expect(await countEvents()).toBe(count);
  });
});

describe("a receipt that two sheets list", () => {
  const sheets = [january, lateFebruary, [...january, lamp]];

  test("is reversed only when it has left both", async () => {
    const { importRows, balances } = await createFlat(...sheets);
    expect((await importRows(february, drop)).out).toContain("another file lists entry 4");
    expect(await balances()).toContain("Ann 805.00 EUR");
    await importRows(january, drop);
    expect(await balances()).toContain("Ann 815.00 EUR");
  });

  test("leaves no trace in the log, and undo passes over its second import", async () => {
    const { run, write, balances } = await createFlat(...sheets);
    const before = await createFlat(...sheets.slice(0, 2));
    expect((await run("log")).out).toBe((await before.run("log")).out);
    await write("undo");
    expect(await balances()).toContain("Ann 415.00 EUR");
    expect(await run("verify-ledger")).toMatchObject({ status: 0 });
  });
});

test("--drop-missing settles what an overlapping sheet left open, also after an undo", async () => {
  const { importRows, write, balances } = await createFlat([...january, heating, ...february]);
  const rows = [nextRent, gas, "03-01,Tea,2,Ann"];
  expect((await importRows(rows)).out).toContain("no longer in the file: 2026-02-09 Soap");
  await importRows(rows, drop);
  await write("undo");
  expect(await balances()).toContain("Ann 666.00 EUR");
  await importRows(rows, drop);
  expect(await balances()).toContain("Ann 668.00 EUR");
});

test("a sheet that starts and ends later names its lost first row each time, and never reverses it", async () => {
  const { importRows } = await createFlat(january);
  for (const flags of [drop, drop])
    expect((await importRows([food, water, soap], flags)).out).toMatch(/Rent.*`evenly delete 1`/);
});

test("an app's export does not reverse a sheet's entries within its dates", async () => {
  const { run, balances } = await createFlat(january);
  const csv = `Date,Description,Category,Cost,Currency,Ann,Bea
2026-01-02,Tea,General,2,EUR,1,-1\n2026-01-30,Jam,General,2,EUR,1,-1\n2026-01-31,Total balance, , ,EUR,2,-2`;
  await run(`import a.csv --own --group Flat ${drop}`, { csv });
  expect(await balances()).toContain("Ann 417.00 EUR");
});
