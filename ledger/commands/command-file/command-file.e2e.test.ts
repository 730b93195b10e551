import { decodeLedgerSnapshot } from "@receipts/formats/ledger/snapshot.ts";
import { expect, test } from "vitest";
import { runEvenlyWith } from "../../testing/evenly.ts";
import { useSharedLedgers } from "../../testing/shared-ledgers.testing.ts";

const ledgers = useSharedLedgers();

async function run(text: string, ...args: readonly string[]) {
  const open = async () => ({ ...(await ledgers.fresh()), close: async () => undefined });
  return runEvenlyWith({ open, files: [{ name: "a.txt", text }] }, [
    ...args,
    "--commands",
    "a.txt",
  ]);
}

async function writeBook(text: string): Promise<string> {
  const { status, err, written } = await run(text, "verify-ledger", "--book", "book.json");
  expect(status, err).toBe(0);
  return written.get("book.json") ?? "";
}

const readGroups = async (text: string) => decodeLedgerSnapshot(await writeBook(text)).groups;

const everyCommand = `group add Flat Ann Bea Cy
add "Ann's cake" 10 EUR --paid Ann --date 2026-03-05
add Tea 1 --paid Bea --date yesterday
add Tea 1 --paid Bea --date yesterday
edit 1 --amount 20
pay Cy Ann 2
forgive Ann Cy --all
undo
delete 2
group add Flat Dov
add Soap 3.01 --paid Dov --date tomorrow
group rename Dov Dave --group Flat
settle-up --record
group leave Cy
`;

test("a file gives the same book however it is saved, with dates from its own lines", async () => {
  const book = await writeBook(everyCommand);
  const saved = `\uFEFF${everyCommand.replaceAll(/^(?=.)/gm, "evenly \t").replaceAll("\n", "\r\n")}`;
  expect(await writeBook(saved)).toBe(book);
  const dates = decodeLedgerSnapshot(book).groups[0]?.journals.map(({ date }) => date);
  expect([0, 1, 2, 5, -1].map((at) => dates?.at(at)?.slice(5)).join(" ")).toBe(
    "03-05 03-04 03-04 03-05 03-06",
  );
});

test("each group has the lines that appended its journals, with their comments and balances", async () => {
  const groups = await readGroups(`# A heading

group add Flat Ann Bea
# Two
# lines.
add Tea 4 EUR --paid Ann --date 2026-03-05 # And one more.
group add Trip Ann Bea
group add Empty Ann Bea
add Bus 600 JPY --paid Bea --group Trip
# Not this one.

edit Tea --amount 6 --group Flat`);
  const describeSteps = (name: string) =>
    groups
      .find((group) => group.name === name)
      ?.steps?.map(({ comment, journals, balances }) => [
        comment,
        journals,
        balances.map(({ minor }) => minor).sort(),
      ]);
  expect(describeSteps("Flat")).toEqual([
    ["Two lines. And one more.", [1], [-200n, 200n]],
    ["", [2, 3], [-300n, 300n]],
  ]);
  expect(describeSteps("Trip")).toEqual([["", [1], [-300n, 300n]]]);
  expect(describeSteps("Empty")).toEqual([]);
});

test("repeated bills move the leftover cent, and an inserted line changes none of them", async () => {
  const bills = "add Tea 1 EUR --paid Ann --date 2026-03-05\n".repeat(8);
  const listShares = async (inserted: string) =>
    (await readGroups(`group add Flat Ann Bea Cy\n${inserted}\n${bills}`))[0]?.journals
      .filter(({ title }) => title === "Tea")
      .map(({ postings }) => postings.map(({ member, minor }) => member + minor).join());
  const shares = await listShares("");
  expect(shares).toHaveLength(8);
  expect(new Set(shares).size).toBeGreaterThan(1);
  expect(await listShares("add Soap 2 EUR --paid Bea --date 2026-03-01")).toEqual(shares);
});

test("a refusal by the ledger names its line, and no book is written", async () => {
  const text = "group add Flat Ann Bea\n\nadd Tea 3 EUR --paid Anne --date 2026-03-05";
  const { status, err, written } = await run(text, "verify-ledger", "--book", "book.json");
  expect([status, written.size]).toEqual([2, 0]);
  expect(err).toMatch(/a\.txt:3: .*Anne/);
});

test("a line with nothing to record says so, with its number", async () => {
  const text = `group add Flat Ann Bea
add Tea 4 EUR --paid Ann --date 2026-03-05
forgive Bea Ann --all
forgive Ann Bea --all
settle-up --record`;
  expect(await run(text, "balances")).toMatchObject({
    status: 0,
    err: "a.txt:3: nothing to forgive in Flat: Ann owes Bea nothing\na.txt:5: nothing to settle in Flat\n",
  });
});

test.for(["balances", "settle-up", "log", "why Ann", "export --to table"])(
  "%s reads the ledger of a command file",
  async (command) => {
    const text = "group add Flat Ann Bea\nadd Tea 7 EUR --paid Ann --for Bea --date 2026-03-05";
    expect((await run(text, ...command.split(" "))).out).toContain("7.00");
  },
);
