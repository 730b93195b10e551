import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { expect, onTestFinished, test } from "vitest";
import * as evenly from "../index.ts";
import { runEvenlyWith } from "../testing/evenly.ts";
import { getCode, now, tea, useServerLedgers } from "../testing/server-ledgers.testing.ts";

// Without options, a call or a command writes only what its caller named and saw.

const { add, addPeople, edit, entries, forgive, open, orThrow, remove, rename, undo } = evenly;
const { server, setUp } = await useServerLedgers();
const group = "Flat";

async function listTitles(ledger: evenly.Ledger): Promise<readonly (string | null)[]> {
  const page = orThrow(await entries(ledger, { group }));
  return page.filter(({ isRemoved }) => !isRemoved).map(({ title }) => title);
}

test("a call with an unknown key, an undefined group or two locations is refused with the fix", async () => {
  const { ledger, url } = await setUp();
  const calls: readonly (readonly [Promise<evenly.Result<unknown>>, string])[] = [
    [evenly.balances(ledger, { groupId: "1" } as never), 'Rename it to "group"'],
    [evenly.balances(ledger, { groupId: undefined } as never), 'Rename it to "group"'],
    [add(ledger, tea, { ...now(), dryRun: true } as never), 'Rename it to "preview"'],
    [add(ledger, { ...tea, note: "" } as never, now()), "The options are group, title"],
    [edit(ledger, { entry: "1", paid_by: 7 } as never, now()), "unknown option"],
    [evenly.balances(ledger, { group: undefined } as never), "group is undefined"],
    [evenly.settleUp(ledger, { group: undefined } as never), "group is undefined"],
    [evenly.log(ledger, { group: undefined } as never), "group is undefined"],
    [open({ server: url, memory: false } as never), "Set one of"],
  ];
  for (const [call, advice] of calls)
    expect(await call).toMatchObject({
      problem: { code: "shape", message: expect.stringContaining(advice) },
    });
  expect(await listTitles(ledger)).toEqual([]);
});

test("a prefix of a name matches only with exactNames: false, or in a confirmed preview", async () => {
  const { ledger, url } = await setUp();
  const input = { ...tea, for: "Be" };
  expect(getCode(await add(ledger, input, { ...now(), guess: true }))).toBe("unknown_name");
  const loose = orThrow(await open({ server: url, exactNames: false }));
  onTestFinished(loose.close);
  expect(orThrow(await add(loose, input, now())).guesses).toEqual([{ typed: "Be", name: "Bea" }]);
  for (const line of ["add Soap 6 EUR --paid An", "add Soap £6 --paid Ann", "group add flat Cy"]) {
    expect(await runAtTerminal(url, `${line} --yes`), line).toMatchObject({ status: 2 });
    expect(await runAtTerminal(url, line), line).toMatchObject({ status: 0 });
  }
});

test.for([
  ["undo", 2, ["Rent", "Tea"]],
  ["settle-up --record", 2, ["Rent", "Tea"]],
  ["add Soap 6 EUR --paid Ann", 0, ["Soap", "Rent", "Tea"]],
  ["delete Tea", 0, ["Rent"]],
] as const)(
  "if the rent is added while `%s` waits for its yes, the exit code is %i",
  async ([line, status, titles]) => {
    const { ledger, url } = await setUp();
    orThrow(await add(ledger, tea, now()));
    const addRent = () =>
      add(ledger, { ...tea, title: "Rent", amount: "900 EUR", paid: "Bea" }, now());
    expect(await runAtTerminal(url, line, addRent)).toMatchObject({ status });
    expect(await listTitles(ledger)).toEqual(titles);
  },
);

test("after a restore, a form changes its own entry, and not another that has got its number", async () => {
  const { ledger, client } = await setUp();
  const directory = mkdtempSync(`${tmpdir()}/evenly-forms-`);
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const file = `${directory}/night.backup`;
  orThrow(await add(ledger, tea, now()));
  orThrow(await evenly.backup(ledger, { file }));
  orThrow(await add(ledger, { ...tea, title: "Taxi" }, now()));
  const [lost, kept] = orThrow(await entries(ledger, { group })).map(({ form }) => form);
  if (lost === undefined || kept === undefined) throw new Error("a form is missing");
  await client.query("create database restored");
  const location = { server: server.url("postgres", "restored") };
  orThrow(await evenly.restore(location, { file }));
  const restored = orThrow(await open(location));
  onTestFinished(restored.close);
  orThrow(await add(restored, { ...tea, title: "Rent" }, now()));
  const selector = { group, entry: lost.entry };
  const results = [
    await edit(restored, lost, now()),
    await remove(restored, selector, now()),
    await undo(restored, selector, now()),
    await entries(restored, { group, only: [lost.entry] }),
  ];
  expect(results.map(getCode)).toEqual(results.map(() => "no_entry"));
  orThrow(await edit(restored, { ...kept, title: "Coffee" }, now()));
  expect(await listTitles(restored)).toEqual(["Rent", "Coffee"]);
});

test("a form that is out of date is refused with the advice to load its entry again", async () => {
  const { ledger } = await setUp();
  orThrow(await add(ledger, tea, now()));
  const entry = orThrow(await entries(ledger, { group }))[0]?.form.entry ?? "";
  orThrow(await remove(ledger, { group, entry }, now()));
  expect(await remove(ledger, { group, entry }, now())).toMatchObject({
    problem: { code: "undone_already", message: expect.stringMatching(/load the entry again$/) },
  });
});

test("a second removal is refused and names undo, however it selects the entry", async () => {
  const { ledger } = await setUp();
  orThrow(await add(ledger, tea, now()));
  orThrow(await remove(ledger, { group, entry: "Tea" }, now()));
  const removed = orThrow(await entries(ledger, { group }))[0]?.form.entry ?? "";
  for (const entry of ["Tea", "1", "2", removed])
    expect(await remove(ledger, { group, entry }, now()), entry).toMatchObject({
      problem: { message: expect.stringMatching(/`undo (2|ENTRY)`/) },
    });
  expect(await listTitles(ledger)).toEqual([]);
  orThrow(await undo(ledger, { group, entry: removed }, now()));
  expect(await listTitles(ledger)).toEqual(["Tea"]);
});

test("a write-off above either balance needs force, and an edit may only lower a forced one", async () => {
  const { ledger } = await setUp();
  orThrow(await addPeople(ledger, { group, members: ["Cy"] }, now()));
  orThrow(await add(ledger, { ...tea, amount: "12 EUR", paid: "Ann=10,Cy", for: "Bea" }, now()));
  const tryForgive = async (creditor: string, amount: string) =>
    getCode(
      await forgive(
        ledger,
        { group, creditor, debtor: "Bea", amount },
        { ...now(), preview: true },
      ),
    );
  expect([
    await tryForgive("Cy", "2"),
    await tryForgive("Cy", "2.01"),
    await tryForgive("Ann", "13"),
  ]).toEqual(["ok", "above_debt", "above_debt"]);
  const forced = orThrow(
    await forgive(
      ledger,
      { group, creditor: "Cy", debtor: "Bea", amount: "5", force: true },
      now(),
    ),
  );
  expect(forced.warnings).toEqual(["5.00 EUR is forgiven, but Cy is owed only 2.00 EUR"]);
  expect(getCode(await edit(ledger, { group, entry: "2", amount: "6" }, now()))).toBe("above_debt");
  orThrow(await edit(ledger, { group, entry: "2", amount: "4" }, now()));
});

test("a new name or title must be visible and distinct, but a recorded one stays usable", async () => {
  const { ledger } = await setUp();
  const blank = "\u200b";
  const results = [
    await add(ledger, { ...tea, title: blank }, now()),
    await addPeople(ledger, { group, members: [blank] }, now()),
    await addPeople(ledger, { group: blank, members: ["Ann"] }, now()),
    await addPeople(ledger, { group, members: [`Ann${blank}`] }, now()),
    await addPeople(ledger, { group: `Flat${blank}`, members: ["Ann"] }, now()),
    await rename(ledger, { group, member: "Bea", to: `Ann${blank}` }, now()),
  ];
  expect(results.map(getCode)).toEqual([
    "title",
    "name",
    "name",
    "name_taken",
    "name_taken",
    "name_taken",
  ]);
  const [id, member] = [crypto.randomUUID(), crypto.randomUUID()];
  orThrow(
    await evenly.record(ledger, {
      groups: [{ id, name: blank, members: [{ id: member, name: blank }] }],
    }),
  );
  orThrow(await addPeople(ledger, { group: blank, members: [blank, "Bea"] }, now()));
  orThrow(await add(ledger, { ...tea, group: blank, paid: blank }, now()));
});

/** Runs a command that asks for confirmation, and answers yes after `meanwhile`. */
function runAtTerminal(url: string, line: string, meanwhile?: () => Promise<unknown>) {
  const ask = async () => {
    await meanwhile?.();
    return "y";
  };
  const user = {
    getDefaultDirectory: () => ({ path: "", hasLedger: false }),
    today: () => "2026-10-03",
    ask,
  };
  return runEvenlyWith({ user }, [...line.split(" "), "--database", url]);
}
