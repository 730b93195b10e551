import type { CellValue, InterleavingStep } from "@receipts/formats/solver/interleaving.ts";
import {
  findConnectionConflict,
  listOpenTransactions,
} from "@receipts/formats/solver/open-transactions.ts";
import type { ScenarioDatabase } from "@receipts/formats/solver/scenario.ts";
import { getErrorMessage } from "@receipts/formats/text/error-message.ts";
import type { RunStatement } from "./scenario-database.ts";
import { findStateMismatch, getStepStatements, observeCells } from "./scenario-database.ts";

/** The states observed while a schedule ran on a single connection. */
export type SingleConnectionExecution = {
  /**
   * The state after each executed step. It is `undefined` while a transaction is open, because other connections could
   * not yet see that transaction's changes.
   */
  readonly states: readonly (readonly CellValue[] | undefined)[];
  /** The first failure or deviation from the schedule, if any. */
  readonly difference: string | undefined;
};

/**
 * Runs a schedule on a single connection, in a temporary schema. Throws if an operation acts during another's
 * transaction. Operations must keep their state in tables, not in the session.
 */
export async function executeOnSingleConnection(
  run: RunStatement,
  database: ScenarioDatabase,
  schedule: readonly Pick<InterleavingStep, "operation" | "step" | "waiting" | "state">[],
  schemaName: string,
): Promise<SingleConnectionExecution> {
  const conflict = findConnectionConflict(schedule, database);
  if (conflict !== undefined) {
    throw new Error(`step ${conflict.step} of the schedule needs a second connection`);
  }
  try {
    await run(`create schema ${schemaName}`);
    await run(`set search_path to ${schemaName}, public`);
    const failure = await tryStatements(run, () => database.setup);
    if (failure !== undefined) return { states: [], difference: `the setup failed: ${failure}` };
    return await runSteps(run, database, schedule);
  } finally {
    // A step that failed may have left its transaction open.
    await run("rollback");
    await run("reset search_path");
    await run(`drop schema if exists ${schemaName} cascade`);
  }
}

async function runSteps(
  run: RunStatement,
  database: ScenarioDatabase,
  schedule: Parameters<typeof executeOnSingleConnection>[2],
): Promise<SingleConnectionExecution> {
  const openTransactions = listOpenTransactions(schedule, database);
  const states: (readonly CellValue[] | undefined)[] = [];
  for (const [index, scheduled] of schedule.entries()) {
    const withDifference = (message: string): SingleConnectionExecution => ({
      states,
      difference: `step ${index + 1}, ${scheduled.operation}: ${message}`,
    });
    const failure = await tryStatements(run, () => getStepStatements(database, scheduled));
    if (failure !== undefined) return withDifference(`failed: ${failure}`);
    const state =
      openTransactions[index]?.size === 0 ? await observeCells(run, database) : undefined;
    states.push(state);
    const mismatch = state && findStateMismatch(state, scheduled.state);
    if (mismatch !== undefined) return withDifference(mismatch);
  }
  return { states, difference: undefined };
}

/** Runs statements in order, and returns the message of the first error. */
async function tryStatements(
  run: RunStatement,
  statements: () => readonly string[],
): Promise<string | undefined> {
  try {
    for (const statement of statements()) await run(statement);
    return undefined;
  } catch (error) {
    return getErrorMessage(error);
  }
}
