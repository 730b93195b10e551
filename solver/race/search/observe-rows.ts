import type { ObservedQuery, RaceDatabaseState } from "../scheduler/database-state.ts";
import type { ExecutedStep } from "../scheduler/executed-step.ts";
import { maySetSequence } from "../sql/row-effects.ts";
import { getOrderedTables, type RowFindings, refineSteps } from "./refine-steps.ts";

/**
 * Adds row footprints to the steps of the interleaving that has just ended, and checks the rules. There are no findings
 * if a step may have changed the schema or reset a sequence.
 */
export async function checkWithRows(
  dbState: RaceDatabaseState,
  steps: readonly ExecutedStep[],
  knownSteps: readonly ExecutedStep[],
  checkRules: () => Promise<number[]>,
): Promise<{ steps: readonly ExecutedStep[]; brokenRules: number[]; rowFindings?: RowFindings }> {
  // The analyzer keeps what it reads, so it must not see a changed schema.
  if (steps.some(mayChangeCatalog)) return { steps, brokenRules: await checkRules() };
  const queries = steps.map(({ statement }) => ({
    text: statement.text,
    values: statement.parameters,
  }));
  const refined = refineSteps(steps, knownSteps, await dbState.analyzeRows(queries), dbState);
  const brokenRules = await observeRules(dbState, refined.findings.orderedTables, checkRules);
  return { steps: refined.steps, brokenRules, rowFindings: refined.findings };
}

function mayChangeCatalog({ statement, observation }: ExecutedStep): boolean {
  return observation?.hazards.has("catalog") === true || maySetSequence(statement.text);
}

/** Checks the rules, and adds the tables whose row order their queries may depend on to `orderedTables`. */
async function observeRules<Result>(
  { analyzeRows, schema, flags }: RaceDatabaseState,
  orderedTables: Set<number>,
  checkRules: () => Promise<Result>,
): Promise<Result> {
  const queries: ObservedQuery[] = [];
  flags.observedQueries = queries;
  const result = await checkRules().finally(() => {
    flags.observedQueries = undefined;
  });
  const analyses = await analyzeRows(queries);
  for (const [index, { rowCount, ignoresRowOrder }] of queries.entries()) {
    const analysis = analyses[index];
    const isOneResult = ignoresRowOrder && analysis?.order.limit === Number.POSITIVE_INFINITY;
    const oids = analysis
      ? getOrderedTables(analysis, isOneResult ? 1 : rowCount)
      : schema.relations.keys();
    for (const oid of oids) orderedTables.add(oid);
  }
  return result;
}
