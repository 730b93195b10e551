import type { HeldValue, InterleavingStep } from "@receipts/formats/solver/interleaving.ts";
import { openTransactions, secondConnection } from "@receipts/formats/solver/open-transactions.ts";
import type { ScenarioDatabase } from "@receipts/formats/solver/scenario.ts";
import type { RunStatement } from "./scenario-database.ts";
import { observe, otherState, statementsOf } from "./scenario-database.ts";

/** What was seen on the one connection. */
export type ExecutedOnOne = {
  /** After each step that was taken; `undefined` while a transaction is open, which others cannot look into. */
  readonly states: readonly (readonly HeldValue[] | undefined)[];
  /** The first failure or deviation from the schedule, if any. */
  readonly difference: string | undefined;
};

/**
 * Runs a schedule on a single connection, in a temporary schema. Throws if an operation acts during another's
 * transaction. Operations must keep their state in tables, not in the session.
 */
export async function executeOnOne(
  run: RunStatement,
  database: ScenarioDatabase,
  schedule: readonly Pick<InterleavingStep, "operation" | "step" | "waiting" | "state">[],
  place: string,
): Promise<ExecutedOnOne> {
  const needed = secondConnection(schedule, database);
  if (needed !== undefined) {
    throw new Error(`step ${needed.step} of the schedule needs a second connection`);
  }
  try {
    await run(`create schema ${place}`);
    await run(`set search_path to ${place}, public`);
    const failure = await take(run, () => database.setup);
    if (failure !== undefined) return { states: [], difference: `the setup failed: ${failure}` };
    return await follow(run, database, schedule);
  } finally {
    // A step that failed may have left its transaction open.
    await run("rollback");
    await run("reset search_path");
    await run(`drop schema if exists ${place} cascade`);
  }
}

async function follow(
  run: RunStatement,
  database: ScenarioDatabase,
  schedule: Parameters<typeof executeOnOne>[2],
): Promise<ExecutedOnOne> {
  const open = openTransactions(schedule, database);
  const states: (readonly HeldValue[] | undefined)[] = [];
  for (const [at, scheduled] of schedule.entries()) {
    const told = (what: string): ExecutedOnOne => ({
      states,
      difference: `step ${at + 1}, ${scheduled.operation}: ${what}`,
    });
    const failure = await take(run, () => statementsOf(database, scheduled));
    if (failure !== undefined) return told(`failed: ${failure}`);
    const state = open[at]?.size === 0 ? await observe(run, database) : undefined;
    states.push(state);
    const other = state && otherState(state, scheduled.state);
    if (other !== undefined) return told(other);
  }
  return { states, difference: undefined };
}

/** Runs statements in order, and returns the message of the first error. */
async function take(
  run: RunStatement,
  statements: () => readonly string[],
): Promise<string | undefined> {
  try {
    for (const statement of statements()) await run(statement);
    return undefined;
  } catch (error) {
    return error instanceof Error ? error.message : String(error);
  }
}
