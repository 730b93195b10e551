import { isCommand } from "../../sql/command.ts";
import { describeStatement } from "../../sql/describe.ts";
import { isPlannable } from "../../sql/row-effects.ts";
import { isExplicitStep } from "../../sql/step-text.ts";
import { formatParameter, type ObserverClient } from "../session.ts";
import { analyzePlan, type StatementAnalysis } from "./analyze-plan.ts";
import { type RowCatalog, readRowCatalog } from "./catalog.ts";
import { explainQueries, type PlannedQuery } from "./plan.ts";

/** Returns the analysis of each statement, or `undefined` for one that is not understood. Call it between runs. */
export type RowAnalyzer = (
  queries: readonly PlannedQuery[],
) => Promise<readonly (StatementAnalysis | undefined)[]>;

const noTables: StatementAnalysis = {
  footprint: new Map(),
  order: { tables: [], affects: "nothing", limit: Number.POSITIVE_INFINITY },
};

/** Creates an analyzer that reads the catalog when it is first used, and plans each distinct statement once. */
export function createRowAnalyzer(observer: ObserverClient): RowAnalyzer {
  const analyses = new Map<string, StatementAnalysis | undefined>();
  let catalog: RowCatalog | undefined;
  return async (queries) => {
    catalog ??= await readRowCatalog(observer);
    const keyed = queries.map((query) => [toKey(query), query] as const);
    const unplanned = new Map<string, PlannedQuery>();
    for (const [key, query] of keyed.filter(([known]) => !analyses.has(known))) {
      const treatment = classifyText(query.text, catalog);
      if (treatment === "plan") unplanned.set(key, query);
      else analyses.set(key, treatment === "no tables" ? noTables : undefined);
    }
    const plans = await explainQueries(observer, [...unplanned.values()]);
    for (const [index, [key, { text }]] of [...unplanned].entries()) {
      const plan = plans[index];
      analyses.set(key, plan && analyzePlan(text, plan, catalog));
    }
    return keyed.map(([key]) => analyses.get(key));
  };
}

function toKey({ text, values }: PlannedQuery): string {
  return JSON.stringify([text, ...values.map(formatParameter)]);
}

function classifyText(text: string, catalog: RowCatalog): "plan" | "no tables" | "unknown" {
  const { kind, command, names } = describeStatement(text);
  if (kind === "other") {
    const readsNoRows = isExplicitStep(text) || isCommand(command, "rollback to", "lock", "begin");
    return readsNoRows ? "no tables" : "unknown";
  }
  if (kind !== "query") return "no tables";
  const isOpaque = names.some((name) => catalog.opaqueNames.has(name));
  if (catalog.hasImplicitCode || isOpaque || !isPlannable(text)) return "unknown";
  return names.some((name) => catalog.relationNames.has(name)) ? "plan" : "no tables";
}
