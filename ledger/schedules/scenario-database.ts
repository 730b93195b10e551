import type { CellValue, InterleavingStep } from "@receipts/formats/solver/interleaving.ts";
import type { ScenarioDatabase } from "@receipts/formats/solver/scenario.ts";

/** Runs one statement and returns its first value as text. */
export type RunStatement = (sql: string) => Promise<string | undefined>;

/** Returns the statements of a step. Throws when the scenario has none for it. */
export function getStepStatements(
  { steps }: ScenarioDatabase,
  { operation, step }: Pick<InterleavingStep, "operation" | "step">,
): readonly string[] {
  const statements = steps[operation]?.[step - 1];
  if (statements !== undefined) return statements;
  throw new Error(`the scenario has no statements for step ${step} of ${operation}`);
}

/**
 * Reads the current values of the model's cells (its shared variables) from the database, using the scenario's query
 * for each cell.
 */
export async function observeCells(
  run: RunStatement,
  { observe: queries }: ScenarioDatabase,
): Promise<readonly CellValue[]> {
  const state: CellValue[] = [];
  for (const [cell, query] of Object.entries(queries)) {
    const text = await run(query);
    state.push({ cell, value: text === undefined ? null : JSON.parse(text) });
  }
  return state;
}

/** Describes the first cell whose value differs from the model's, if any. */
export function findStateMismatch(
  observed: readonly CellValue[],
  expected: readonly CellValue[],
): string | undefined {
  for (const { cell, value } of observed) {
    const model = expected.find((entry) => entry.cell === cell);
    if (model === undefined) throw new Error(`the schedule has no cell ${cell}`);
    const [actualJson, expectedJson] = [JSON.stringify(value), JSON.stringify(model.value)];
    if (actualJson !== expectedJson)
      return `${cell} should be ${expectedJson}, but is ${actualJson}`;
  }
  return undefined;
}
