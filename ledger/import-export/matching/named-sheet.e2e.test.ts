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
    ["keeps deleted rows with --keep-missing", [named], ["b.csv --sheet January --keep-missing", [rent]], 397, "(still counted)"],
    ["keeps the row that --replaces names", [unnamed], ["b.csv --sheet bills --replaces 1 --keep-missing", [phone]], 397, "takes over"],
    ["keeps the entry of a changed row that is added as well", [named], [`${named[0]} --changed add`, [rent, phone, food, "01-27,Water,44,Bea"]], 375, "1 new entry"],
    ["reverses a first row although the sheet ends later", [named], [`a.csv --sheet january ${drop}`, [phone, food, water, soap]], -55, "Rent, 900.00 EUR (reversed)"],
    ["leaves the sheet that it was copied from", [named], [`a.csv --sheet february ${drop}`, [rent, phone, soap]], 395, 'also in the sheet "january", and counted once: 2 rows'],
    ["adds a row that resembles another sheet's", [named], ["a.csv --sheet february --changed update", ["01-12,Food,18,Bea"]], 388, '"february" is new'],
    ["keeps a deleted row that another sheet lists", [named, ["a.csv --sheet bills", [rent, soap]]], [`a.csv --sheet bills ${drop}`, [soap]], 395, 'the sheet "january" lists entry 1'],
    ["retires a sheet that has only its header", [named, ["a.csv --sheet bills", [lamp]]], [`a.csv --sheet january ${drop}`, []], 10, "(reversed)"],
    ["tells apart names that differ before a slash", [["a.csv --sheet 2025/01", lastYear]], [`a.csv --sheet 2026/01 ${drop}`, january], 794, "is new"],
    ["takes over an unchanged file", [unnamed], ["b.csv --sheet bills", january], 397, 'takes over the imported file "january", with 4 entries from 2026-01-01 to 2026-01-27'],
    ["takes over the file that --replaces names, whatever its rows", [unnamed], [`b.csv --sheet bills --replaces 3 ${drop}`, ["01-12,Lamp,20,Ann"]], 10, "takes over"],
    ["does not take over half of a file", [unnamed], ["january.csv --sheet bills --keep-missing", [rent, phone]], 397, "is new"],
    ["takes over the namesake that has its rows", [["ann/a.csv", january], ["bea/a.csv", [lamp, soap]]], [`ann/a.csv --sheet a ${drop}`, january], 405, "with 4 entries"],
    ["corrects a row that an older version still lists", [unnamed, ["january.csv", [phone, food, water, soap]], ["january.csv --sheet bills", [phone, food, water, soap]]], [`a.csv --sheet bills ${drop}`, [phone, "01-12,Food,50,Bea", water, soap]], 385, "1 corrected"],
    ["takes over an import that forgot the name", [named, ["b.csv", [...january, lamp]]], [`${named[0]} --replaces 5 ${drop}`, january], 397, "Lamp, 20.00 EUR (reversed)"],
    ["keeps its name after a file that joins two sheets", [named, ["a.csv --sheet bills", [lamp]], ["all.csv", [...january, lamp]]], [`a.csv --sheet january ${drop}`, january], 407, "4 already imported"],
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

describe("a file that leaves a choice", () => {
  const old: Step = [named[0], lastYear];
  const corrected = [rent, phone, food, "01-27,Water,44,Bea"];

  // biome-ignore format: one case per line
  test.each<[string, Step, Step, Record<string, number>]>([
    ["lacks rows of its sheet", named, [named[0], [rent]], { [drop]: 450, "--keep-missing": 397 }],
    ["has no date in common with its sheet", old, [`${named[0]} ${drop}`, [lamp]], { "--replaces": 10, "--sheet january-2026-01-22": 407 }],
    ["would correct a sheet with no date in common", old, [`${named[0]} --changed update --drop-missing`, [rent]], { "--replaces": 450, "--sheet january-": 847 }],
    ["has the name of an unnamed import, but not its rows", unnamed, [`${named[0]} ${drop}`, [lamp]], { "--replaces": 10, "--keep-missing": 407 }],
    ["gets a name, and lacks rows", unnamed, [`b.csv --sheet bills ${drop}`, [rent, phone]], { "--replaces": 432, "--keep-missing": 397 }],
    ["is a copy of part of a file", unnamed, [`february.csv ${drop}`, [rent, phone, soap]], { "--replaces": 430, "--keep-missing": 395 }],
    ["is a copy of part of a sheet", named, ["february.csv", [rent, phone, soap]], { "--sheet january": 430, "--keep-missing": 395 }],
    ["has no name, and a corrected row", unnamed, ["january (1).csv --changed update", corrected], { "--sheet january --replaces": 395 }],
    ["has a receipt like another file's", unnamed, ["february.csv --changed update", ["01-12,Food,18,Bea", soap]], { "--changed add": 386 }],
    ["names no import with --replaces", unnamed, ["b.csv --sheet bills --replaces 9", [lamp]], { "--sheet bills": 407 }],
  ])("is refused if it %s, and each printed command gets through", async (...[, first, step, results]) => {
    for (const [flag, annBalance] of Object.entries(results)) {
      const { follow, toFile, balances } = await createFlat(first);
      const line = `import "${step[0].replace(".csv", '.csv"')} --own --group Flat --currency EUR`;
      const file = { ...toFile(step), file: step[0].replace(/(?<=\.csv).*/, "") };
      expect(await follow(line, flag, file), flag).toMatchObject({ status: 0, err: "" });
      expect(await balances(), flag).toContain(`Ann ${annBalance}.00 EUR`);
    }
  });
});

describe("undo after an import that changes no entry", () => {
  // biome-ignore format: one case per line
  test.each<[string, Step, Step, string, Step, number]>([
    ["a mistyped name", named, [`a.csv --sheet janury ${drop}`, january], 'sheet "janury"', [`${named[0]} ${drop}`, [phone, food, water]], -53],
    ["a takeover", unnamed, ["a.csv --sheet bills", january], 'sheet "bills"', [`a.csv --sheet other --replaces 1 ${drop}`, [rent]], 450],
    ["kept rows of a sheet", named, [`${named[0]} --keep-missing`, [rent]], 'sheet "january"', [`${named[0]} ${drop}`, [rent]], 450],
    ["kept rows of a file", unnamed, ["b.csv --keep-missing", [rent]], 'file "b"', [`a.csv --sheet bills --replaces 1 ${drop}`, [rent]], 450],
  ])("reverses %s, but not its repeat or the command before it", async (...[, first, step, source, next, ann]) => {
    const { run, write, importRows, balances } = await createFlat(first);
    await write("add Tea 4 EUR --paid Bea");
    for (const each of [step, step]) expect(await importRows(each)).toMatchObject({ status: 0 });
    const { out } = await run("undo", { answers: ["y"] });
    expect(out).toContain(`Undid the last import of the ${source}`);
    expect(await balances()).toContain("Ann 395.00 EUR");
    expect(await write("undo")).toContain("“Tea”");
    expect(await importRows(next)).toMatchObject({ status: 0 });
    expect(await balances()).toContain(`Ann ${ann}.00 EUR`);
  });
});

test("a file with a changed and a deleted row is refused before any question", async () => {
  const { run, toFile } = await createFlat(named);
  const file = toFile([named[0], ["01-01,Rent,950,Ann", phone, food]]);
  const line = `import ${named[0]} --own --group Flat --currency EUR`;
  expect(await run(line, { ...file, answers: ["u"] })).toMatchObject({ status: 2, prompts: [] });
  expect(await run(`${line} --keep-missing`, { ...file, answers: ["u"] })).toMatchObject({
    status: 0,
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
    ["the entry is kept", [edit], [`${named[0]} --keep-missing`, rest], false],
    ["the edit was undone", [edit, "undo"], update(), false],
    ["the sheet adopted the edit", ["edit Rent --amount 950 --for Ann,Bea", update("01-01,Rent,960,Ann")], update(), false],
    ["only an import corrected it", ["group add Flat Cy", update("01-02,Rent,900,Ann")], update(), false],
  ])("is deleted with a warning only if that loses the edit: %s", async (...[, steps, last, warns]) => {
    const { importRows, write } = await createFlat(named);
    for (const step of steps) await (typeof step === "string" ? write(step) : importRows(step));
    const err = warns ? expect.stringMatching(/^warning.*will not return.*\n {2}2026-01-01/) : "";
    expect(await importRows(last)).toMatchObject({ status: 0, err });
  });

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
    ["a possible total", { csv: `${trip}\nBoat,120,Ann`, ann: 100, err: "may be a total" }],
  ])("and %s is imported once, on that date", async (_, { csv, flags = "", ann, err = "^$" }) => {
    const { run, balances, countEvents } = await createFlat();
    expect(await run(`${command} ${flags}`, { csv })).toMatchObject({ status: 0, err: expect.stringMatching(err) });
    expect(await balances()).toContain(`Ann ${ann}.00 EUR`);
    expect((await run("log")).out).toMatch(/2026-03-01.*Hotel/);
    const count = await countEvents();
    await run(`${command} ${flags}`, { csv });
    expect(await countEvents()).toBe(count);
  });

  test("is replaced by another file only with --drop-missing", async () => {
    const { run, balances } = await createFlat();
    await run(command, { csv: trip });
    const csv = "Item,Cost,Payer\nBoat,8,Ann";
    expect(await run(command.replace(drop, ""), { csv })).toMatchObject({ status: 2 });
    expect(await run(command, { csv })).toMatchObject({ status: 0 });
    expect(await balances()).toContain("Ann 4.00 EUR");
  });

  test("is not doubled by another date", async () => {
    const { run, follow, balances } = await createFlat();
    await run(command, { csv: trip });
    await follow(command.replace("03-01", "04-01"), "--replaces", { csv: trip });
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
    if (row !== plumber) await importRows([`${toStep()[0]} --replaces 1`, [row]]);
    const count = await countEvents();
    expect(await importRows(toStep(row))).toMatchObject({ status: 0, err: "" });
    expect(await balances()).toEqual([`Ann ${ann}.00 EUR`, `Bea -${ann}.00 EUR`]);
    expect(await countEvents()).toBe(count);
  });

  test("is kept and named when its row is deleted", async () => {
    const { importRows, write, balances } = await createFlat();
    await write(add);
    await importRows(toStep(plumber));
    expect((await importRows(toStep())).out).toMatch(
      /Plumber.*still counted; `evenly delete 1 --group Flat`/,
    );
    expect(await balances()).toContain("Ann 60.00 EUR");
  });
});

describe("an import without --sheet", () => {
  // biome-ignore format: one case per line
  test.each<[string, Step, number]>([
    ["a rolling file", ["b.csv", [phone, food, water, soap]], 395],
    ["a rolling file with --drop-missing", [`january.csv ${drop}`, [water, lamp, soap]], 405],
    ["a rolling file after a quiet week", ["january.csv", [phone, food, water]], 397],
    ["the next year with the same rent", [`january.csv ${drop}`, [`2027-${rent}`, `2027-${soap}`]], 845],
    ["ISO dates whose days and months are swapped", ["may.csv", ["05-01,Phone,36,Bea"]], 379],
  ])("only adds the new rows of %s", async (_, step, annBalance) => {
    const { last, balances } = await createFlat(unnamed, step);
    expect(last.err).toBe("");
    expect(await balances()).toContain(`Ann ${annBalance}.00 EUR`);
  });
});

test("--dry-run writes no event and no file", async () => {
  const { importRows, countEvents } = await createFlat(named);
  const count = await countEvents();
  const preview = await importRows([`${named[0]} ${drop} --dry-run --result r`, [rent, phone]]);
  expect(preview.out).toMatch(/Food.*reversed.*nothing was written/s);
  expect([preview.written.size, await countEvents()]).toEqual([0, count]);
});

test("--dry-run prints each member's balance before and after, in each currency", async () => {
  const { importRows, write } = await createFlat(named);
  await write("group add Flat Cy");
  const rows = [rent, "12-01,Tea,900 JPY,Bea"];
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
  ["--own --sheet a", "Date,Description,Category,Cost,Currency,Paid by,Ann,Bea", "remove --sheet"],
  ["--own --replaces 1", "Date,Item,Cost,Payer\n2026-01-01,Tea,€4,Ann", "--replaces needs --sheet"],
  ["--own --sheet a --drop-missing --keep-missing", "Date,Item,Cost,Payer", "pass either"],
  ["--own --sheet a --replaces x", "Date,Item,Cost,Payer", "is not a number"],
  [
    "--own",
    "Date,Item,Cost,Payer\n2026-01-01,\u200b,€4,Ann\n2026-01-02,Tea,€4,Bea",
    "1 row cannot",
  ],
  [
    "--own",
    "Date,Item,Cost,Payer\n2026-01-01,Tea,€4,Ann\n2026-01-02,Tea,€4,\u0410nn",
    "looks like the name",
  ],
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
