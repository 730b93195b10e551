import { describe, expect, test } from "vitest";
import { useSharedLedgers } from "../../testing/shared-ledgers.testing.ts";
import { createTestShell } from "../../testing/shell.ts";

const ledgers = useSharedLedgers();
const drop = "--drop-missing";

/** A file name with the flags of its import, and the file's rows. Their dates are in 2026 unless they have a year. */
type Step = readonly [command: string, rows: readonly string[]];

/** Creates a group of Ann and Bea, and runs the imports. `last` is the result of the last one. */
async function createFlat(...steps: readonly Step[]) {
  const ledger = await ledgers.fresh();
  const shell = createTestShell(ledger);
  await shell.write("group add Flat Ann Bea");
  const toFile = ([command, rows]: Step) => ({
    file: command.split(" ")[0] ?? "",
    csv: ["Date,Description,Amount,Payer", ...rows].join("\n").replaceAll(/^\d\d-/gm, "2026-$&"),
  });
  const importRows = (step: Step) =>
    shell.run(`import ${step[0]} --own --group Flat --currency EUR`, toFile(step));
  let last = { status: 0, out: "", err: "" };
  for (const step of steps) {
    last = await importRows(step);
    expect(last.status, last.err).toBe(0);
  }
  const countEvents = async () =>
    (await ledger.transaction("owner", (session) => session.query("select 1 from outbox", [])))
      .length;
  return { ...shell, last, importRows, toFile, countEvents };
}

const [rent, phone] = ["01-01,Rent,900,Ann", "01-05,Phone,36,Bea"];
const [food, water] = ["01-12,Food,30,Bea", "01-27,Water,40,Bea"];
const [lamp, soap] = ["01-22,Lamp,20,Ann", "02-09,Soap,4,Bea"];
const january = [rent, phone, food, water];
const named: Step = ["a.csv --sheet january", january];
const unnamed: Step = ["january.csv", january];
const lastYear = january.map((row) => `2025-${row}`);

describe("an import with --sheet", () => {
  // biome-ignore format: one case per line
  test.each<[string, Step[], Step, number, string]>([
    ["keeps deleted rows without --drop-missing", [named], ["b.csv --sheet January", [rent]], 397, "pass --drop-missing"],
    ["reverses a first row although the sheet ends later", [named], [`a.csv --sheet january ${drop}`, [phone, food, water, soap]], -55, "Rent, 900.00 EUR (reversed)"],
    ["leaves the sheet that it was copied from", [named], [`a.csv --sheet february ${drop}`, [rent, phone, soap]], 395, 'also in the sheet "january", and counted once: 2 rows'],
    ["adds a row that resembles another sheet's", [named], ["a.csv --sheet february --changed update", ["01-12,Food,18,Bea"]], 388, '"february" is new'],
    ["keeps a deleted row that another sheet lists", [named, ["a.csv --sheet bills", [rent, soap]]], [`a.csv --sheet bills ${drop}`, [soap]], 395, 'the sheet "january" lists entry 1'],
    ["retires a sheet that has only its header", [named, ["a.csv --sheet bills", [lamp]]], [`a.csv --sheet january ${drop}`, []], 10, "(reversed)"],
    ["tells apart names that differ before a slash", [["a.csv --sheet 2025/01", lastYear]], [`a.csv --sheet 2026/01 ${drop}`, january], 794, "is new"],
    ["takes over an unchanged file", [unnamed], ["b.csv --sheet bills", january], 397, 'takes over the imported file "january", with 4 entries from 2026-01-01 to 2026-01-27'],
    ["takes over the file of its name, whatever its rows", [unnamed], [`b.csv --sheet january ${drop}`, ["01-12,Lamp,20,Ann"]], 10, "takes over"],
    ["takes over half of a file with the same file name", [unnamed], [`january.csv --sheet bills ${drop}`, [rent, phone]], 432, "takes over"],
    ["does not take over half of a file with another name", [unnamed], [`b.csv --sheet bills ${drop}`, [rent, phone]], 397, "is new"],
    ["takes over the namesake that has its rows", [["ann/a.csv", january], ["bea/a.csv", [lamp, soap]]], [`ann/a.csv --sheet a ${drop}`, january], 405, "with 4 entries"],
    ["corrects a row that an older version still lists", [unnamed, ["january.csv", [phone, food, water, soap]], ["january.csv --sheet bills", [phone, food, water, soap]]], [`a.csv --sheet bills ${drop}`, [phone, "01-12,Food,50,Bea", water, soap]], 385, "1 corrected"],
    ["continues an import that forgot the name", [named, ["b.csv", [...january, lamp]]], [`a.csv --sheet january ${drop}`, january], 397, "Lamp, 20.00 EUR (reversed)"],
    ["keeps its name after a file that joins two sheets", [named, ["a.csv --sheet bills", [lamp]], ["all.csv", [...january, lamp]]], [`a.csv --sheet january ${drop}`, january], 407, 'the sheet "bills" lists'],
  ])("%s, and writes nothing again", async (...[, earlier, step, annBalance, message]) => {
    const { last, balances, importRows, countEvents } = await createFlat(...earlier, step);
    expect(last).toMatchObject({ out: expect.stringContaining(message), err: "" });
    expect(await balances()).toContain(`Ann ${annBalance}.00 EUR`);
    const count = await countEvents();
    await importRows(step);
    expect(await countEvents()).toBe(count);
  });

  test("asks about a changed row, and about one that resembles an entry added by hand", async () => {
    const { importRows, write } = await createFlat(named);
    const changed = await importRows([named[0], [rent, phone, "01-12,Food,35,Bea", water]]);
    expect(changed).toMatchObject({ status: 2, err: expect.stringContaining("of entry 3") });
    await write("add Lamp 22 EUR --paid Ann --date 2026-01-22");
    const typed = await importRows([`${named[0]} ${drop}`, [...january, lamp]]);
    expect(typed).toMatchObject({ status: 2, err: expect.stringContaining("of entry 5") });
  });

  test("keeps its entry after another sheet's was edited to equal it", async () => {
    const step: Step = [`a.csv --sheet bills ${drop}`, ["01-12,Food,18,Bea"]];
    const { importRows, write, balances } = await createFlat(named, step);
    await write("edit 3 --amount 18 --for Ann,Bea");
    await importRows(step);
    expect(await balances()).toContain("Ann 394.00 EUR");
  });
});

describe("a file that has no date in common with its sheet", () => {
  const earlier: Step = [named[0], lastYear];

  // biome-ignore format: one case per line
  test.each<[string, Step, Step]>([
    ["corrects its entries", earlier, [`${named[0]} --changed update`, [rent]]],
    ["reverses its entries", earlier, [`${named[0]} ${drop}`, [lamp]]],
    ["replaces the file that it takes over", unnamed, [`${named[0]} ${drop}`, [lamp]]],
  ])("gets a warning if it %s, and the advised undo restores the sheet", async (_, first, step) => {
    const { importRows, write } = await createFlat(first);
    const preview = await importRows([`${step[0]} --dry-run`, step[1]]);
    expect(preview.err).toContain("no date in common");
    expect(preview.err).not.toContain("undo");
    const { status, err } = await importRows(step);
    expect([status, err]).toEqual([0, expect.stringMatching(/^warning.*no date in common/)]);
    await write(/`evenly (.*?)`/.exec(err)?.[1] ?? "");
    expect((await importRows(first)).out).toBe("Flat: 0 new entries, 4 already imported\n");
  });

  test("gets no warning if it changes none of the sheet's entries", async () => {
    expect((await createFlat(earlier, [named[0], [lamp]])).last.err).toBe("");
  });
});

describe("a row whose entry was edited in evenly", () => {
  const edit = "edit Rent --for Bea";
  const rest = [phone, food, water];
  const update = (...rows: string[]): Step => [`${named[0]} ${drop}`, [...rows, ...rest]];

  // biome-ignore format: one case per line
  test.each<[string, (string | Step)[], Step, boolean]>([
    ["its sharers were edited", [edit], update(), true],
    ["its title was edited", ["edit Rent --title Lease"], update(), true],
    ["a correction kept the edit", [edit, update("01-01,Rent,950,Ann")], update(), true],
    ["the file has no sheet name", [edit], [`january.csv ${drop}`, rest], true],
    ["the entry is kept", [edit], [named[0], rest], false],
    ["the edit was undone", [edit, "undo"], update(), false],
    ["the sheet adopted the edit", ["edit Rent --amount 950 --for Ann,Bea", update("01-01,Rent,960,Ann")], update(), false],
    ["only an import corrected it", ["group add Flat Cy", update("01-02,Rent,900,Ann")], update(), false],
  ])("is deleted with a warning only if that loses the edit: %s", async (...[, steps, last, warns]) => {
    const { importRows, write } = await createFlat(named);
    for (const step of steps) await (typeof step === "string" ? write(step) : importRows(step));
    const err = warns ? expect.stringMatching(/^warning.*will not return.*\n {2}2026-01-01/) : "";
    expect(await importRows(last)).toMatchObject({ status: 0, err });
  });

  test("gets the advice to undo only once if another month replaces its sheet", async () => {
    const { importRows, write } = await createFlat(named);
    await write(edit);
    const { err } = await importRows([`${named[0]} ${drop}`, ["12-24,Tree,31,Bea"]]);
    expect(err).toMatch(/no date in common.*will not return/s);
    expect(err.match(/evenly undo/g)).toHaveLength(1);
  });

  test.each([
    ["corrected", "02-01,Rent,800,Ann", false],
    ["reversed", "02-03,Boiler,800,Ann", true],
  ])(
    "has its edit after the manual's recovery from a reused name that %s it",
    async (_, row, isLost) => {
      const { importRows, write, balances } = await createFlat(named);
      await write(edit);
      const { err } = await importRows([`${named[0]} ${drop}`, [row]]);
      expect(err.includes("will not return")).toBe(isLost);
      await write("add Soap 4 EUR --paid Ann --date 2026-02-09");
      expect((await importRows(update(rent))).err).toContain("no date in common");
      if (isLost) await write(edit);
      await importRows([`a.csv --sheet february ${drop}`, [row]]);
      expect(await balances()).toContain("Ann 1,249.00 EUR");
    },
  );

  test("keeps the edit if it is corrected, and then imported first in its new sheet", async () => {
    const { importRows, write, balances } = await createFlat(named);
    await write(edit);
    const moved = "02-01,Rent,900,Ann";
    const gain: Step = [`a.csv --sheet february ${drop}`, [moved]];
    for (const step of [update(moved), gain, update()])
      expect(await importRows(step)).toMatchObject({ status: 0, err: "" });
    expect(await balances()).toContain("Ann 847.00 EUR");
  });
});

describe("a sheet with --date", () => {
  const command = `import a.csv --own --group Flat --currency EUR --sheet trip ${drop} --date 2026-03-01`;
  const trip = "Item,Cost,Payer\nHotel,100,Ann\nTaxi,20,Bea";

  // biome-ignore format: one case per line
  test.each<[string, { csv: string; flags?: string; ann: number; err?: string }]>([
    ["known headers", { csv: trip, ann: 40 }],
    ["a title and declared headers", { csv: "Trip\r\nWat;Cost;Payer\r\nHotel;100;Ann", flags: "--column Wat=description", ann: 50 }],
    ["an ignored date column", { csv: "Day,Item,Cost,Payer\nMon,Hotel,100,Ann", flags: "--column Day=ignore", ann: 50 }],
    ["totals without a payer", { csv: `${trip}\nSubtotal,120,\nTea,4,Ann\n,124,`, ann: 42, err: "row 6: skipped the total" }],
    ["a possible total", { csv: `${trip}\nBoat,120,Ann`, ann: 100, err: "If it is a total, remove it" }],
  ])("and %s is imported once, on that date", async (_, { csv, flags = "", ann, err = "^$" }) => {
    const { run, balances, countEvents } = await createFlat();
    expect(await run(`${command} ${flags}`, { csv })).toMatchObject({ status: 0, err: expect.stringMatching(err) });
    expect(await balances()).toContain(`Ann ${ann}.00 EUR`);
    expect((await run("log")).out).toMatch(/2026-03-01.*Hotel/);
    const count = await countEvents();
    await run(`${command} ${flags}`, { csv });
    expect(await countEvents()).toBe(count);
  });

  test("is not doubled by another date", async () => {
    const { run, balances } = await createFlat();
    await run(command, { csv: trip });
    const { err } = await run(command.replace("03-01", "04-01"), { csv: trip });
    expect(err).toContain("no date in common");
    expect(await balances()).toContain("Ann 40.00 EUR");
  });

  test("advises repeating the edit of a row that has moved to another such sheet", async () => {
    const { run, write, balances } = await createFlat();
    await run(command, { csv: trip });
    await write("edit Hotel --for Bea");
    const other = command.replace("trip", "spring").replace("03-01", "04-01");
    await run(other, { csv: "Item,Cost,Payer\nHotel,100,Ann" });
    const { err } = await run(command, { csv: "Item,Cost,Payer\nTaxi,20,Bea" });
    expect(err).toMatch(/will not return.*--date, repeat the edit/s);
    await write("edit Hotel --for Bea");
    expect(await balances()).toContain("Ann 90.00 EUR");
  });

  test.each([
    ["Hotel,80", 70],
    ["Inn,100", 90],
    ["Hotel room,80", 70],
    ["Boat,80", 30],
  ])("passes an edit on to the row %s only if more than its payer agrees", async (row, ann) => {
    const { run, write, balances } = await createFlat();
    await run(command, { csv: trip });
    await write("edit Hotel --for Bea");
    await run(command, { csv: trip.replace("Hotel,100", row) });
    expect(await balances()).toContain(`Ann ${ann}.00 EUR`);
  });
});

describe("an entry that was added by hand, and has a row in a named sheet", () => {
  const add = "add Plumber 120 EUR --paid Ann --date 2026-01-14";
  const plumber = "01-14,Plumber,120,Ann";
  const toStep = (...rows: string[]): Step => [
    `a.csv --sheet bills ${drop} --changed update`,
    rows,
  ];

  // biome-ignore format: one case per line
  test.each<[string, { before: string[]; after?: string[]; row?: string; ann: number }]>([
    ["it equals the row", { before: [add], ann: 60 }],
    ["the row corrected it", { before: [add.replace("120", "100")], ann: 60 }],
    ["it was edited to equal the row", { before: [`${add.replace("Plumber", "Tap")} --for Bea`, "edit 1 --title Plumber --for Ann,Bea"], ann: 60 }],
    ["it was edited later", { before: [add], after: ["edit 1 --title Tap --amount 100"], ann: 50 }],
    ["the row's amount changes", { before: [add], row: "01-14,Plumber,180,Ann", ann: 90 }],
    ["the row's date changes", { before: [add], row: "01-15,Plumber,120,Ann", ann: 60 }],
  ])("is not shared by a later member if %s", async (_, { before, after = [], row = plumber, ann }) => {
    const { importRows, write, balances, countEvents } = await createFlat();
    await write(...before);
    await importRows(toStep(plumber));
    await write(...after, "group add Flat Cy");
    if (row !== plumber) await importRows(toStep(row));
    const count = await countEvents();
    expect(await importRows(toStep(row))).toMatchObject({ status: 0, err: "" });
    expect(await balances()).toEqual([`Ann ${ann}.00 EUR`, `Bea -${ann}.00 EUR`]);
    expect(await countEvents()).toBe(count);
  });

  test("is kept and named when its row is deleted", async () => {
    const { importRows, write, balances } = await createFlat();
    await write(add);
    await importRows(toStep(plumber));
    expect((await importRows(toStep())).out).toMatch(/Plumber.*still counted; `evenly delete 1`/);
    expect(await balances()).toContain("Ann 60.00 EUR");
  });
});

describe("an import without --sheet", () => {
  // biome-ignore format: one case per line
  test.each<[string, Step, Step, { before: number; after: number; undoes: boolean; err?: RegExp }]>([
    ["a copy that reverses a month", unnamed, [`february.csv ${drop}`, [rent, phone, soap]], { before: 430, after: 395, undoes: true }],
    ["a copy that only loses rows", unnamed, ["february.csv", [rent, phone]], { before: 397, after: 397, undoes: false }],
    ["a copy of a named sheet", named, [`february.csv ${drop}`, [rent, phone, soap]], { before: 430, after: 395, undoes: true }],
    ["a receipt that overwrites another file's", unnamed, ["february.csv --changed update", ["01-12,Food,18,Bea", soap]], { before: 401, after: 386, undoes: true }],
    ["a shortened sheet", unnamed, ["january.csv", [rent]], { before: 397, after: 450, undoes: false }],
    ["a shortened sheet that has a name", named, ["january.csv", [rent]], { before: 397, after: 450, undoes: false }],
    ["a corrected year", ["january.csv", lastYear], [`january(1).csv ${drop}`, january], { before: 794, after: 397, undoes: true, err: /no date in common/ }],
  ])("warns once of %s, with the commands for the other result", async (...[, first, step, expected]) => {
    const { last, balances, run, write, toFile } = await createFlat(first, step);
    expect(last.err.match(/^warning/gm)).toHaveLength(1);
    expect(await balances()).toContain(`Ann ${expected.before}.00 EUR`);
    const commands = last.err.replaceAll("'", '"').match(/(?<=^ {2}evenly ).*/gm) ?? [];
    expect(commands).toHaveLength(expected.undoes ? 2 : 1);
    await write(...commands.slice(0, -1));
    const again = await run(`${commands.at(-1)} ${drop}`.replace(`${drop} --sheet`, "--sheet"), toFile(step));
    expect(again).toMatchObject({ status: 0, err: expect.stringMatching(expected.err ?? /^$/) });
    expect(await balances()).toContain(`Ann ${expected.after}.00 EUR`);
  });

  // biome-ignore format: one case per line
  test.each<[string, Step]>([
    ["a renamed file with a corrected row", [`b.csv ${drop}`, [rent, phone, food, "01-27,Water,44,Bea"]]],
    ["the next period under the same name", [`january.csv ${drop}`, [water, lamp, soap]]],
    ["a rolling export with a corrected row", [`b.csv ${drop}`, [phone, food, "01-27,Water,44,Bea", soap]]],
    ["a rolling export with a deleted row", [`january.csv ${drop}`, [phone, soap]]],
    ["the next year with the same rent", [`january.csv ${drop}`, [`2027-${rent}`, `2027-${soap}`]]],
    ["ISO dates whose days and months are swapped", ["may.csv", ["05-01,Phone,36,Bea"]]],
  ])("does not warn of %s", async (_, step) => {
    expect((await createFlat(unnamed, step)).last.err).toBe("");
  });
});

test("--dry-run writes no event and no file, and its warning does not advise undo", async () => {
  const { importRows, countEvents } = await createFlat(unnamed);
  const count = await countEvents();
  const preview = await importRows([`b.csv ${drop} --dry-run --result r`, [rent, phone, soap]]);
  expect(preview.out).toMatch(/Food.*reversed.*nothing was written/s);
  expect(preview.err).toContain("--sheet b");
  expect(preview.err).not.toContain("undo");
  expect([preview.written.size, await countEvents()]).toEqual([0, count]);
});

test("--dry-run prints each member's balance before and after, in each currency", async () => {
  const { importRows, write } = await createFlat(named);
  await write("group add Flat Cy");
  const rows = [rent, "01-20,Tea,900 JPY,Bea"];
  expect((await importRows([`${named[0]} ${drop} --dry-run`, rows])).out).toContain(`
balances before and after the import:
  Ann   397.00 EUR ->  450.00 EUR
  Bea  -397.00 EUR -> -450.00 EUR
  Cy      0.00 EUR ->    0.00 EUR
  Ann        0 JPY ->    -300 JPY
  Bea        0 JPY ->     600 JPY
  Cy         0 JPY ->    -300 JPY
`);
});

const dated = "--own --currency EUR --sheet a --date 2026-03-01";

test.each([
  ["--own --date 2026-03-01", "Item,Cost,Payer", "--date needs --sheet"],
  ["--own --sheet a --date today", "Item,Cost,Payer", "not a valid date"],
  ["--own --sheet a --date 3/4/2026", "Item,Cost,Payer", "is ambiguous"],
  [dated, "Date,Item,Cost,Payer", "remove --date"],
  [`${dated} --column On=date`, "On,Item,Cost,Payer", "remove --date"],
  [dated, "Date,Description,Category,Cost,Currency,Ann,Bea", "remove --date"],
  [
    dated,
    "Title,Amount,Currency,Exchange rate,Transaction type,Date & time,Paid by,Paid by Ann,Impacted to Ann",
    "remove --date",
  ],
  [`${dated} --column Wat=description`, "Wat,Cost", "no column for the payer"],
  [dated, "Item,Cost,Payer\nTea,4,Ann\nJam,2,Bea\nSoap,6,", "1 row cannot be imported"],
  [dated, "Item,Cost,Payer\nTea,4,Ann\nJam,2,Bea\n,7,", "1 row cannot be imported"],
  [
    "--own",
    "Item,Payer,Category,Cost,Currency,For,Notes\nTea,Ann,Food,4,EUR,,",
    "--sheet NAME and --date DATE, with the same date at every import",
  ],
  ['--own --sheet " "', "Date,Item,Cost,Payer", "not a valid name"],
  ["--sheet a", "Date,Item,Cost,Payer", "need an existing ledger"],
  ["--dry-run", "Date,Item,Cost,Payer", "need an existing ledger"],
  ["--own", "Date,Item,Cost,Payer", "no rows below its header"],
  ["--own --sheet a", "Date,Description,Category,Cost,Currency,Ann,Bea", "remove --sheet"],
  ["--own", "Date,Item,Category,Cost\n2026-01-01,Tea,Food,4", "no column for the payer"],
  ["--own", "Item;Cost;Payer\nTea;4;Ann", "no column for the date"],
  ["--own", "PK\u0003\u0004", "save the sheet as CSV"],
])("an import with %s of %j fails with: %s", async (flags, csv, message) => {
  const { run } = createTestShell(await ledgers.fresh());
  const { status, err } = await run(`import a.csv --group Flat ${flags}`, { csv });
  expect({ status, line: err.split("\n")[0] }).toEqual({
    status: 2,
    line: expect.stringContaining(message),
  });
});
