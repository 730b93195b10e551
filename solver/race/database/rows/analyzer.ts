import { isExplicitStep } from "../../common/step-text.ts";
import { getStatementKind, normalizeSql } from "../../sql/sql-text.ts";
import { getNames } from "../../sql/statement-text.ts";
import { formatParameter, type ObserverClient } from "../session.ts";
import { analyzePlan, type StatementAnalysis } from "./analyze-plan.ts";
import { hiddenEffectPattern, type RowCatalog, readRowCatalog } from "./catalog.ts";
import { explainQueries, type PlannedQuery } from "./plan.ts";

/** Returns the analysis of each statement, or `undefined` for one that is not understood. Call it between runs. */
export type RowAnalyzer = (
  queries: readonly PlannedQuery[],
) => Promise<readonly (StatementAnalysis | undefined)[]>;

const noTables: StatementAnalysis = {
  footprint: new Map(),
  order: { tables: [], affects: "nothing", limit: Number.POSITIVE_INFINITY },
};

/** Matches single statements of the kind `other` that read no rows. */
const rowlessPattern =
  /^(?:rollback\s+(?:work\s+|transaction\s+)?to|lock|begin|start\s+transaction)\b[^;]*[;\s]*$/;

/** Matches texts that the observer might read differently than the session did: escapes depend on settings. */
const escapePattern = /\\|\bu&["']/i;

/** Creates an analyzer that reads the catalog when it is first used, and plans each distinct statement once. */
export function createRowAnalyzer(observer: ObserverClient): RowAnalyzer {
  const analyses = new Map<string, StatementAnalysis | undefined>();
  let cachedCatalog: RowCatalog | undefined;
  return async (queries) => {
    const catalog = cachedCatalog ?? (await readRowCatalog(observer));
    cachedCatalog = catalog;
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
  const kind = getStatementKind(text);
  if (kind === "other")
    return isExplicitStep(text) || rowlessPattern.test(normalizeSql(text))
      ? "no tables"
      : "unknown";
  if (kind !== "query") return "no tables";
  const names = getNames(text);
  if (
    catalog.hasImplicitCode ||
    escapePattern.test(text) ||
    hiddenEffectPattern.test(text) ||
    // The server truncates names to 63 bytes. A temporary function is not in the catalog.
    names.some(
      (name) =>
        catalog.opaqueNames.has(name) || name.startsWith("pg_temp") || Buffer.byteLength(name) > 63,
    )
  )
    return "unknown";
  return names.some((name) => catalog.relationNames.has(name)) ? "plan" : "no tables";
}
