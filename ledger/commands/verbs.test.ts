import { afterAll, beforeAll, expect, test } from "vitest";
import { migrationSources } from "../migrations/sources.ts";
import type { Database } from "../store/database.ts";
import { migrate } from "../store/migrate.ts";
import { openPglite } from "../store/pglite.ts";
import { evenlyWith } from "../testing/evenly.ts";
import { inSchema } from "../testing/fresh-ledger.ts";
import { testStamps } from "../testing/story.ts";
import { ownFolder } from "./this-person.ts";
import type { LedgerNeeds } from "./world.ts";

let engine: Database;
beforeAll(async () => {
  engine = await openPglite();
});
afterAll(() => engine.close());

/** The machine of somebody who gives these answers, with a ledger in their folder once one is made. */
function machine(answers: readonly string[] | undefined, schema: string) {
  const asked: string[] = [];
  const rest = [...(answers ?? [])];
  let hasLedger = false;
  const needs: Partial<LedgerNeeds> = {
    stamps: testStamps(schema),
    open: async ({ data }, use) => {
      expect(data).toBe("/home/asha/evenly");
      if (!hasLedger) {
        expect(use).toBe("make");
        await engine.transaction("owner", (session) => session.script(`create schema ${schema}`));
        await migrate(inSchema(engine, schema), migrationSources);
      }
      hasLedger = true;
      return inSchema(engine, schema);
    },
    person: {
      ownFolder: () => ({ path: "/home/asha/evenly", hasLedger }),
      today: () => "2026-10-03",
      ask: async (question) => {
        asked.push(question);
        return rest.shift();
      },
    },
  };
  return { asked, run: (...words: readonly string[]) => evenlyWith(needs, words) };
}

test("a person's own ledger is made and named by the first group, and by nothing that reads", async () => {
  const { run } = machine([], "own");
  for (const line of ["balances", "feed", "settle-up", "verify-ledger", "status", "parked list"]) {
    const { status, err } = await run(...line.split(" "));
    expect({ line, status }).toEqual({ line, status: 2 });
    expect(err).toContain("`evenly group add Trip Asha Jonas` creates one in /home/asha/evenly");
  }
  const early = await run("add", "Dinner", "12", "EUR", "--paid", "Asha", "--yes");
  expect(early).toMatchObject({ status: 2, err: expect.stringContaining("no ledger in /home") });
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

test("amounts, dates, names and answers are accepted as people type them", async () => {
  const { run } = machine(["ｙ"], "typed");
  const lineOf = async (line: string) => {
    const { status, out, err } = await run(...line.split(" "));
    return status === 0 ? out : err;
  };
  expect(await lineOf("group add Trip Asha、Jonas")).toContain("Asha and Jonas");
  expect(await lineOf("add Tea €12,50 --paid Asha --date yesterday --yes")).toContain(
    "2026-10-02  Asha paid 12.50 EUR",
  );
  expect(await lineOf("add Refund -2,50 --paid Asha --yes")).toContain("got back 2.50 EUR");
  expect(await lineOf("edit Tea --amount 1.200,5 --date 1.10.2026 --yes")).toContain(
    "1,200.50 EUR",
  );
  expect(await lineOf("balances --as-of yesterday")).toContain("600.25 EUR");
  expect(await lineOf("add Room 2 120 --paid Asha --yes")).toContain("are both numbers");
  expect(await lineOf("pay Jonas Asha 4800円 --yes")).toContain("4,800 JPY");
  expect(await lineOf("pay Jonas Asha 12 --yes")).toContain("could be in EUR or JPY");
  expect(await lineOf("edit Tea --amount 12 --yes")).toContain("12.00 EUR");
  expect(await run(..."edit Tea --amount 12.345 --yes".split(" "))).toMatchObject({
    status: 0,
    err: "warning: 12.345 is read as 12,345.00 EUR, not as a decimal number\n",
  });
});

test("what will be written is shown, and written when somebody agrees", async () => {
  const { run, asked } = machine(["", "n", "yes", "", "y"], "asked");
  expect(await run("group", "add", "Trip", "Asha", "Jonas")).toMatchObject({ status: 0 });
  const dinner = ["add", "Dinner", "12", "EUR", "--paid"] as const;
  const no = await run(...dinner, "Asha");
  expect(no).toMatchObject({ status: 1, err: "nothing was written\n" });
  expect(no.out).toContain("Asha paid 12.00 EUR");
  expect((await run("balances")).out).toBe("no balances\n");
  expect(await run(...dinner, "Asha")).toMatchObject({ status: 0, out: no.out, err: "written\n" });
  // A name that is only near one is not written by a mere Enter.
  const near = await run(...dinner, "Jonsa");
  expect(near).toMatchObject({ status: 1, err: "nothing was written\n" });
  expect(near.out).toContain("“Jonsa” is interpreted as Jonas\n");
  expect(await run(...dinner, "Jonsa")).toMatchObject({ status: 0, err: "written\n" });
  expect(asked).toEqual(
    ["[Y/n]", "[Y/n]", "[Y/n]", "[y/N]", "[y/N]"].map((it) => `Write this? ${it} `),
  );
});

test("where nobody can be asked, nothing is written without --yes, and no name is guessed", async () => {
  const { run } = machine(undefined, "unasked");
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
])("on %s with %j a person's ledger is in %s", (system, environment, folder) => {
  expect(ownFolder(system, environment, "/home/asha")).toBe(folder);
});
