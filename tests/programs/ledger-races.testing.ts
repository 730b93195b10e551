import type { Pool } from "pg";
import { expect } from "vitest";
import * as evenly from "../../ledger/index.ts";
import { migrationSources } from "../../ledger/migrations/sources.ts";
import { registerDatabase } from "../../ledger/operations/base/result.ts";
import { readAllGroups } from "../../ledger/operations/members/groups.ts";
import type { Database } from "../../ledger/store/database.ts";
import { migrate } from "../../ledger/store/migrate.ts";
import { createPoolDatabase } from "../../ledger/store/postgres.ts";
import type { useSharedLedgers } from "../../ledger/testing/shared-ledgers.testing.ts";
import { expectNoRace } from "../../race/expect-no-race.ts";

// Races the operations that change a group or its members, against each other and against `add`.

type Operation = (
  ledger: evenly.Ledger,
  options: evenly.WriteOptions,
) => Promise<evenly.Result<evenly.WriteResult>>;

const at = "2026-10-03T09:00:00.000Z";
const group = "Flat";

const operations = {
  "add Dev": (on, key) => evenly.addPeople(on, { group, members: ["Dev"] }, key),
  "create Trip": (on, key) => evenly.addPeople(on, { group: "Trip", members: [key.seed] }, key),
  "Cy leaves": (on, key) => evenly.leave(on, { group, member: "Cy" }, key),
  "rename Cy to Dev": (on, key) => evenly.rename(on, { group, member: "Cy", to: "Dev" }, key),
  "rename Flat to Trip": (on, key) => evenly.rename(on, { group, to: "Trip" }, key),
  undo: (on, key) => evenly.undo(on, { group }, key),
  "add an expense": (on, key) =>
    evenly.add(on, { group, title: "Tea", amount: "12 EUR", paid: "Ann" }, key),
} satisfies Record<string, Operation>;

type Name = keyof typeof operations;
type Pair = readonly [Name, Name];
type Ledgers = ReturnType<typeof useSharedLedgers>;

const names = Object.keys(operations) as Name[];

/** The pairs that CI races. They have every operation, each against one with which it conflicts. */
export const samplePairs: readonly Pair[] = [
  ["add Dev", "rename Cy to Dev"],
  ["create Trip", "rename Flat to Trip"],
  ["Cy leaves", "add an expense"],
  ["undo", "add an expense"],
];

export const otherPairs = names
  .flatMap((one, index) => names.slice(index).map((other): Pair => [one, other]))
  .filter((pair) => !samplePairs.some((sample) => sample.join() === pair.join()));

/** Checks that two operations end in every interleaving as in a serial order, which runs on one of the `ledgers`. */
export async function expectSerialOutcome(ledgers: Ledgers, [one, other]: Pair): Promise<void> {
  const first = toCall(one, "first");
  const second = toCall(other, "second");
  const serialOutcomes = [
    await runSerially(ledgers, { first, second }),
    await runSerially(ledgers, { second, first }),
  ];
  const { runs } = await expectNoRace({
    schema: async (pool) => {
      await migrate(wrapPool(pool), migrationSources);
      await createFlat(wrapPool(pool));
    },
    calls: { first: (pool) => runJoined(pool, first), second: (pool) => runJoined(pool, second) },
    rule: async (pool, results) => {
      expect(serialOutcomes).toContainEqual({ results, ...(await readState(wrapPool(pool))) });
    },
    preemptions: 1,
    first: true,
  });
  expect(runs).toBeGreaterThan(0);
}

/** Runs an operation, and returns the text of its result or the code of its problem. */
type Call = (ledger: evenly.Ledger) => Promise<string>;

function toCall(name: Name, seed: string): Call {
  return async (ledger) => {
    const result = await operations[name](ledger, { at, seed });
    return result.ok ? result.value.text : result.problem.code;
  };
}

async function runSerially(ledgers: Ledgers, calls: Readonly<Record<string, Call>>) {
  const database = await ledgers.fresh();
  await createFlat(database);
  const results: Record<string, string> = {};
  for (const [name, call] of Object.entries(calls)) results[name] = await call(toLedger(database));
  return { results, ...(await readState(database)) };
}

async function runJoined(pool: Pool, call: Call): Promise<string> {
  const client = await pool.connect();
  try {
    await client.query("begin");
    const result = await call(await evenly.join(client, { exactNames: true }));
    await client.query("commit");
    return result;
  } finally {
    client.release();
  }
}

/** Creates the group. Cy is added last, so that `undo` removes Cy. */
async function createFlat(database: Database): Promise<void> {
  for (const members of [["Ann", "Bea"], ["Cy"]]) {
    evenly.orThrow(
      await evenly.addPeople(toLedger(database), { group, members }, { at, seed: members.join() }),
    );
  }
}

async function readState(database: Database) {
  return {
    groups: await database.transaction("snapshot", readAllGroups),
    balances: evenly.orThrow(await evenly.balances(toLedger(database))),
  };
}

function toLedger(database: Database): evenly.Ledger {
  const ledger = { close: async () => undefined };
  registerDatabase(ledger, database, { exactNames: true });
  return ledger;
}

function wrapPool(pool: Pool): Database {
  return createPoolDatabase(pool, { isDirect: false, resolveRole: async () => undefined });
}
