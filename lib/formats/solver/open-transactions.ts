import type { InterleavingStep } from "./interleaving.ts";
import type { ScenarioDatabase } from "./scenario.ts";

/** The fields of a schedule's step that this file needs. */
export type ScheduleStepRef = Pick<InterleavingStep, "operation" | "step" | "waiting">;

/** The reason that a schedule needs more than one connection. */
export type ConnectionConflict = {
  /** The one-based number of the first step that needs another connection. `operation` is the operation that needs it. */
  readonly step: number;
  readonly operation: string;
  /** The operation whose transaction is open at that step. */
  readonly openOperation: string;
};

/**
 * Returns, for each step, the operations with an open transaction after it. A statement outside `begin`
 * and `commit` commits at once.
 */
export function listOpenTransactions(
  steps: readonly ScheduleStepRef[],
  database: ScenarioDatabase,
): readonly ReadonlySet<string>[] {
  let openOperations: ReadonlySet<string> = new Set();
  return steps.map(({ operation, step }) => {
    for (const statement of database.steps[operation]?.[step - 1] ?? []) {
      if (beginPattern.test(statement)) openOperations = new Set([...openOperations, operation]);
      if (endPattern.test(statement))
        openOperations = new Set([...openOperations].filter((id) => id !== operation));
    }
    return openOperations;
  });
}

const beginPattern = /^\s*(begin|start\s+transaction)\b/i;
const endPattern = /^\s*(commit|end|rollback|abort)\b(?!\s+to\b)/i;

/**
 * Returns the first step at which one operation acts or waits while another has an open transaction, or
 * undefined if one connection is enough.
 */
export function findConnectionConflict(
  steps: readonly ScheduleStepRef[],
  database: ScenarioDatabase,
): ConnectionConflict | undefined {
  const openAfterEachStep = listOpenTransactions(steps, database);
  for (const [index, { operation, waiting }] of steps.entries()) {
    const openBefore = [...(openAfterEachStep[index - 1] ?? [])];
    for (const activeOperation of [...waiting, operation]) {
      const blockingOperation = openBefore.find((id) => id !== activeOperation);
      if (blockingOperation !== undefined)
        return { step: index + 1, operation: activeOperation, openOperation: blockingOperation };
    }
  }
  return undefined;
}
