// Finds the writes whose result depends on `writesPer`, which rules without that field must not leave to a guess.

import { AdmissionError } from "../error.ts";
import type { PlanNode } from "./query-plan.ts";
import type { WriteIsolation } from "./write-isolation.ts";

type Write = { readonly label: string; readonly sql: string; readonly plan: PlanNode | undefined };

/** Matches `order by account desc, a.ordinal`, `group by operation_id, ordinal` and `order by min(ordinal)`, whose results are the same either way. */
const sortOrGroupPattern =
  /\b(?:order|group)\s+by\s+(?:[\w."]+(?:\s+(?:asc|desc))?\s*,\s*)*(?:(?:min|max)\s*\(\s*)?(?:\w+\.)?ordinal\b/gi;

/** Matches `select *`, `a.*`, `table admitted` and `admitted as a (place)`, which use columns without their names. */
const allColumnsPattern =
  /(?:select|distinct|[,.])\s*\*|\btable\s+admitted\b|\badmitted\s+(?:as\s+)?(?!where\b|using\b|on\b|join\b)\w+\s*\(/i;

/** Matches, in a verbose plan, a whole row as a value, as in `to_jsonb(a)`. */
const wholeRowPattern = /ROW\(+\w+\.leg ->> 0\)|\.\*[,)]/;

/** Throws an `AdmissionError` if one of the writes needs `writesPer`. */
export function checkUnsetWrites(
  writes: readonly Write[],
  { isBatchable, isGroupable }: WriteIsolation,
  isService: boolean,
): void {
  for (const [index, write] of writes.entries()) {
    if (isBatchable[index]) continue;
    if (!isService && !isGroupable[index]) {
      throw new AdmissionError(
        "setup",
        `The result of ${write.label} may depend on how often it runs. Add "writesPer": "operation" to the rules to run the writes for each operation, or "writesPer": "batch" to run them once for the batch. A write such as "set n = n + 1" is right only with "operation".`,
      );
    }
    if (readsOrdinal(write)) {
      throw new AdmissionError(
        "setup",
        `The result of ${write.label} may depend on "ordinal". Add "writesPer": "operation" to the rules, with which it is always 1, or "writesPer": "batch", with which it counts the operations of a batch.`,
      );
    }
  }
}

/** Returns whether a statement reads `ordinal` other than to sort or to group. */
function readsOrdinal({ sql, plan }: Write): boolean {
  const isRanked = /\b(?:row_number|rank|dense_rank)\s*\(/i.test(sql);
  if (/\bordinal\b/i.test(isRanked ? sql : sql.replaceAll(sortOrGroupPattern, ""))) return true;
  const planText = JSON.stringify(plan ?? "");
  return (
    planText.includes("->> 0)") && (allColumnsPattern.test(sql) || wholeRowPattern.test(planText))
  );
}
