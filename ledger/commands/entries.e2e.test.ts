import { expect, test } from "vitest";
import type { Database } from "../store/database.ts";
import { runEvenlyWith } from "../testing/evenly.ts";
import { testIdsAndClock } from "../testing/event-fixtures.ts";
import { useSharedLedgers } from "../testing/shared-ledgers.testing.ts";
import type { LedgerServices } from "./context.ts";
import { getDefaultDirectory } from "./shell-user.ts";

const ledgers = useSharedLedgers();

/** Simulates a user who gives these answers. Their default directory has a ledger once a command creates one. */
function simulateUser(answers: readonly string[] | undefined, seed: string) {
  const questions: string[] = [];
  const remainingAnswers = [...(answers ?? [])];
  let ledger: Database | undefined;
  const services: Partial<LedgerServices> = {
    idsAndClock: testIdsAndClock(seed),
    open: async ({ data }, mode) => {
      expect(data).toBe("/home/asha/evenly");
      if (ledger === undefined) expect(mode).toBe("create");
      ledger ??= await ledgers.fresh();
      return ledger;
    },
    user: {
      getDefaultDirectory: () => ({ path: "/home/asha/evenly", hasLedger: ledger !== undefined }),
      today: () => "2026-10-03",
      ask: async (question) => {
        questions.push(question);
        return remainingAnswers.shift();
      },
    },
  };
  return { questions, run: (...args: readonly string[]) => runEvenlyWith(services, args) };
}

test('the first "group add" creates the default ledger and says so, and a read command never creates it', async () => {
  const { run } = simulateUser([], "own");
  for (const line of ["balances", "feed", "settle-up", "verify-ledger", "status", "parked list"]) {
    const { status, err } = await run(...line.split(" "));
    expect({ line, status }).toEqual({ line, status: 2 });
    expect(err).toContain("`evenly group add Trip Asha Jonas` creates one in /home/asha/evenly");
  }
  const beforeCreation = await run("add", "Dinner", "12", "EUR", "--paid", "Asha", "--yes");
  expect(beforeCreation).toMatchObject({
    status: 2,
    err: expect.stringContaining("no ledger in /home"),
  });
  expect(await run("group", "add", "Trip", "Asha", "Jonas", "--yes")).toMatchObject({
    status: 0,
    out: "Created group Trip: Asha and Jonas.\n",
    err: "creating a ledger in /home/asha/evenly\n",
  });
  expect(await run("add", "Dinner", "12", "EUR", "--paid", "Asha", "--yes")).toMatchObject({
    status: 0,
    out: "1  2026-10-03  Asha paid 12.00 EUR for “Dinner”, shared by Asha and Jonas. Asha 6.00 EUR, Jonas 6.00 EUR.\n",
    err: "",
  });
  expect((await run("balances")).out).toContain("Jonas  -6.00 EUR");
});

test("commands accept amounts, dates, names and confirmations in localized and informal formats", async () => {
  const { run } = simulateUser(["ｙ"], "typed");
  const runLine = async (line: string) => {
    const { status, out, err } = await run(...line.split(" "));
    return status === 0 ? out : err;
  };
  expect(await runLine("group add Trip Asha、Jonas")).toContain("Asha and Jonas");
  expect(await runLine("add Tea €12,50 --paid Asha --date yesterday --yes")).toContain(
    "2026-10-02  Asha paid 12.50 EUR",
  );
  expect(await runLine("add Refund -2,50 --paid Asha --yes")).toContain("got back 2.50 EUR");
  expect(await runLine("edit Tea --amount 1.200,5 --date 1.10.2026 --yes")).toContain(
    "1,200.50 EUR",
  );
  expect(await runLine("balances --as-of yesterday")).toContain("600.25 EUR");
  expect(await runLine("add Room 2 120 --paid Asha --yes")).toContain("are both numbers");
  expect(await runLine("pay Jonas Asha 4800円 --yes")).toContain("4,800 JPY");
  expect(await runLine("pay Jonas Asha 12 --yes")).toContain("could be in EUR or JPY");
  expect(await runLine("edit Tea --amount 12 --yes")).toContain("12.00 EUR");
  expect(await runLine("edit Tea --amount 12.345 --yes")).toContain("is ambiguous");
});

test("a write is previewed, and saved only after the user confirms", async () => {
  const { run, questions } = simulateUser(["", "n", "yes", "", "y"], "asked");
  expect(await run("group", "add", "Trip", "Asha", "Jonas")).toMatchObject({ status: 0 });
  const dinner = ["add", "Dinner", "12", "EUR", "--paid"] as const;
  const declined = await run(...dinner, "Asha");
  expect(declined).toMatchObject({ status: 1, err: "nothing was written\n" });
  expect(declined.out).toContain("Asha paid 12.00 EUR");
  expect((await run("balances")).out).toBe("no balances\n");
  expect(await run(...dinner, "Asha")).toMatchObject({
    status: 0,
    out: declined.out,
    err: "written\n",
  });
  // If a name was guessed from a misspelling, Enter alone does not confirm the write.
  const misspelled = await run(...dinner, "Jonsa");
  expect(misspelled).toMatchObject({ status: 1, err: "nothing was written\n" });
  expect(misspelled.out).toContain("“Jonsa” is interpreted as Jonas\n");
  expect(await run(...dinner, "Jonsa")).toMatchObject({ status: 0, err: "written\n" });
  expect(questions).toEqual(
    ["[Y/n]", "[Y/n]", "[Y/n]", "[y/N]", "[y/N]"].map((choices) => `Write this? ${choices} `),
  );
});

test("without a terminal, nothing is written without --yes, and no name is guessed", async () => {
  const { run } = simulateUser(undefined, "unasked");
  await run("group", "add", "Trip", "Asha", "Jonas", "--yes");
  const dinner = ["add", "Dinner", "12", "EUR", "--paid"] as const;
  expect(await run(...dinner, "Asha")).toMatchObject({
    status: 2,
    err: "evenly: nothing was written: confirmation needs a terminal. Pass --yes to skip it\n",
  });
  expect(await run(...dinner, "Jonsa", "--yes")).toMatchObject({
    status: 2,
    err: 'evenly: there is no "Jonsa" in Trip; did you mean Jonas?\n',
  });
  expect((await run("balances")).out).toBe("no balances\n");
});

test.each([
  ["linux", {}, "/home/asha/.local/share/evenly"],
  ["linux", { XDG_DATA_HOME: "/data" }, "/data/evenly"],
  ["linux", { XDG_DATA_HOME: "data" }, "/home/asha/.local/share/evenly"],
  ["darwin", {}, "/home/asha/Library/Application Support/evenly"],
  ["win32", { LOCALAPPDATA: "/local" }, "/local/evenly"],
  ["win32", {}, "/home/asha/AppData/Local/evenly"],
])("on %s with %j, the default ledger is in %s", (platform, environment, directory) => {
  expect(getDefaultDirectory(platform, environment, "/home/asha")).toBe(directory);
});
