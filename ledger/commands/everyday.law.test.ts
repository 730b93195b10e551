import fc from "fast-check";
import { afterAll, beforeAll, expect, test } from "vitest";
import { amountText } from "../report/words.ts";
import type { Database } from "../store/database.ts";
import { openPglite } from "../store/pglite.ts";
import { ledgersOn } from "../testing/fresh-ledger.ts";
import { rowsOf } from "../testing/rows.ts";
import { type Shell, shellOn } from "../testing/shell.ts";

let engine: Database;
let shell: Shell;
beforeAll(async () => {
  engine = await openPglite();
  const ledger = await ledgersOn(() => engine, "laws").fresh();
  shell = shellOn(ledger);
});
afterAll(() => engine.close());

/** Each case runs dozens of commands, so only the nightly workflow, which sets a seed, tries many. */
const numRuns = process.env["TEST_SEED"] === undefined ? 2 : 12;

/** Each case gets its own group, which is cheaper than a new ledger. */
let groups = 0;
function newGroup(): string {
  groups += 1;
  return `G${groups}`;
}

const people = ["Ann", "Bea", "Carl"];
const person = fc.constantFrom(...people);
const pair = fc.shuffledSubarray(people, { minLength: 2, maxLength: 2 }).map((it) => it.join(" "));
const title = fc.constantFrom("Rent", "Tea", "Bus");
const date = fc.constantFrom("2026-10-01", "2026-10-02", "2026-11-20");
const amount = fc.constantFrom("100 EUR", "0.05 EUR", "1000 JPY", "1.001 KWD");
const split = fc.constantFrom("Ann,Bea,Carl", "Bea,Carl", "Ann=2x,Bea=5x", "Ann=33.3%,Carl=66.7%");
const entry = fc.oneof(title, fc.integer({ min: 1, max: 6 }).map(String));

/** Joins literal words and generated ones into a command line. */
function line(...parts: readonly (string | fc.Arbitrary<string>)[]): fc.Arbitrary<string> {
  const words = parts.map((part) => (typeof part === "string" ? fc.constant(part) : part));
  return fc.tuple(...words).map((all) => all.join(" "));
}

const expense = line(
  "add",
  title,
  fc.oneof(amount, fc.constant("-10 EUR")),
  "--paid",
  person,
  "--for",
  split,
  "--date",
  date,
);
const command = fc.oneof(
  expense,
  line("pay", pair, amount),
  line("forgive", pair, amount),
  line("edit", entry, "--amount", amount),
  line("edit", entry, "--for", split),
  line("delete", entry),
  line("settle-up --record"),
  line("settle-up --record --in EUR --rate JPY=0.0061 --rate KWD=3.01"),
  line("group leave", person),
);
const commands = fc
  .tuple(expense, expense, fc.array(command, { minLength: 5, maxLength: 8 }))
  .map(([first, second, rest]) => [first, second, ...rest]);

/** Runs a command line in a group. Returns whether it wrote something: many generated lines are refused. */
async function wrote(group: string, text: string): Promise<boolean> {
  const { status, out, err } = await shell.run(`${text} --group ${group} --yes`);
  expect([0, 2], err).toContain(status);
  return status === 0 && !out.startsWith("nothing to settle");
}

/** A Splitwise export with repeated rows, refunds, payments and fractional yen. */
const splitwiseFile = fc
  .array(
    fc.record({
      date,
      title,
      currency: fc.constantFrom("EUR", "JPY"),
      sign: fc.constantFrom(1, 1, -1),
      payer: fc.nat(2),
      share: fc.constantFrom(33_333, 33_334, 50_000, 150),
      isPayment: fc.boolean(),
    }),
    { minLength: 3, maxLength: 10 },
  )
  .map((rows) => {
    const lines = rows.map(({ sign, payer, share, isPayment, ...row }) => {
      const nets = isPayment ? [share, -share, 0] : [2 * share, -share, -share];
      const cells = people.map((_, at) => (sign * (nets[(at + payer) % 3] ?? 0)) / 100);
      const kind = isPayment ? `Payment,${share / 100}` : `General,${sign * 1000}`;
      return `${row.date},${row.title},${kind},${row.currency},${cells}`;
    });
    return [`Date,Description,Category,Cost,Currency,${people}`, ...lines].join("\n");
  });

test("n commands followed by n undos restore every balance, at each step back", async () => {
  await fc.assert(
    fc.asyncProperty(commands, splitwiseFile, async (lines, csv) => {
      const group = newGroup();
      await shell.write(`group add ${group} ${people.join(" ")}`);
      const states: (readonly string[])[] = [];
      for (const text of lines) {
        const before = await shell.balances(group);
        if (await wrote(group, text)) states.push(before);
      }
      states.push(await shell.balances(group));
      const importing = `import a.csv --own --group ${group} --changed update`;
      expect(await shell.run(importing, { csv })).toMatchObject({ status: 0 });
      for (const before of states.toReversed()) {
        await shell.write(`undo --group ${group}`);
        expect(await shell.balances(group)).toEqual(before);
      }
      expect(await wrote(group, "undo")).toBe(false);
    }),
    { numRuns },
  );
});

/** Adds up each member's column of an exported table, in the form of `shell.balances`. */
function columnSums(table: string): readonly string[] {
  const [heading = [], ...rows] = rowsOf(table);
  return [...Map.groupBy(rows, (cells) => cells[4] ?? "")]
    .flatMap(([currency, own]) =>
      people.flatMap((name) => {
        const cells = own.map((row) => (row[heading.indexOf(name)] ?? "").replace(".", ""));
        const sum = cells.reduce((total, cell) => total + BigInt(cell), 0n);
        return sum === 0n ? [] : [`${name} ${amountText(sum, currency)}`];
      }),
    )
    .sort();
}

test("export then import changes no balance, and each column of the table adds up to a balance", async () => {
  await fc.assert(
    fc.asyncProperty(commands, async (lines) => {
      const [group, copy] = [newGroup(), newGroup()];
      await shell.write(`group add ${group} ${people.join(" ")}`);
      for (const text of lines) await wrote(group, text);
      const before = await shell.balances(group);
      const csv = (await shell.run(`export --to table --group ${group}`)).out;
      expect(columnSums(csv)).toEqual(before);
      for (const into of [group, copy, copy]) {
        const imported = await shell.run(`import a.csv --own --group ${into}`, { csv });
        expect(imported).toMatchObject({ status: 0, err: "" });
        expect(await shell.balances(into)).toEqual(before);
      }
    }),
    { numRuns },
  );
});

test("importing a file twice equals importing it once, whatever was imported before", async () => {
  const flags = fc.constantFrom(
    "--changed update",
    "--changed add",
    "--changed update --drop-missing",
  );
  await fc.assert(
    fc.asyncProperty(splitwiseFile, splitwiseFile, flags, async (earlier, csv, decision) => {
      const group = newGroup();
      const importing = `import a.csv --own --group ${group}`;
      await shell.run(importing, { csv: earlier });
      expect(await shell.run(`${importing} ${decision}`, { csv })).toMatchObject({ status: 0 });
      const once = await shell.run(`log --group ${group}`);
      expect(await shell.run(importing, { csv })).toMatchObject({ status: 0 });
      expect(await shell.run(`log --group ${group}`)).toEqual(once);
    }),
    { numRuns: 2 * numRuns },
  );
});
