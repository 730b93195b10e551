import type { SqlStatement } from "../session.ts";
import type { PlanNode } from "./query-plan.ts";

// FROZEN, like `batch-hazards.ts`. These rules give a service without `writesPer` the data that it got in 0.6.0.
// The answer to a missed case is to set the field.

export const unsetServiceNotice =
  'The rules have no "writesPer", so each operation may be written or committed separately, which is slower. Set it to "batch" if your writes are right for any batch, or else to "operation". With either value, a write callback sees the tables as the whole batch left them.';

/** Matches `order by ordinal` and `order by account desc, a.ordinal`. */
const sortPattern = /\border\s+by\s+(?:[\w."]+(?:\s+(?:asc|desc))?\s*,\s*)*(?:\w+\.)?ordinal\b/gi;

/** Matches `select *`, `a.*`, `table admitted` and `admitted as a (place)`, which use columns without their names. */
const allColumnsPattern =
  /(?:select|distinct|[,.])\s*\*|\btable\s+admitted\b|\badmitted\s+(?:as\s+)?(?!where\b|using\b|on\b|join\b)\w+\s*\(/i;

/** Matches, in a verbose plan, a whole row as a value, as in `to_jsonb(a)`. */
const wholeRowPattern = /ROW\(+\w+\.leg ->> 0\)|\.\*[,)]/;

/**
 * Returns whether a statement reads `ordinal` other than to sort. An outbox key needs it to count through the
 * transaction, and `max(n) + ordinal` needs it to be 1. Both hold only in a transaction of one operation.
 */
export function readsOrdinal(sql: string, plan: PlanNode | undefined): boolean {
  const isRanked = /\b(?:row_number|rank|dense_rank)\s*\(/i.test(sql);
  if (/\bordinal\b/i.test(isRanked ? sql : sql.replaceAll(sortPattern, ""))) return true;
  const planText = JSON.stringify(plan ?? "");
  return (
    planText.includes("->> 0)") && (allColumnsPattern.test(sql) || wholeRowPattern.test(planText))
  );
}

/** Selects how often the transaction has scanned these tables. A scan through an index counts only for the index. */
export function countScans(oids: readonly string[]): SqlStatement {
  const text = `
select sum(pg_stat_get_xact_numscans(id))::text
from (select unnest($1::oid[]) union select indexrelid from pg_index where indrelid = any($1::oid[])) as scanned (id)`;
  return { name: "scans", text, values: [oids] };
}
