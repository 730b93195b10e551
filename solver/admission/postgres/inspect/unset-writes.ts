// Without `writesPer`, the writes run for each operation. These tests find the writes whose author may mean something else.

import { AdmissionError } from "../error.ts";
import { isLegSource } from "./plain-insert.ts";
import { isGrouping, listNodes, type PlanNode } from "./query-plan.ts";

type Write = { readonly label: string; readonly sql: string; readonly plan: PlanNode | undefined };

/** Matches `order by ordinal`, `group by operation_id, a.ordinal` and `order by min(ordinal)`. */
const sortPattern =
  /\b(?:order|group)\s+by\s+(?:[\w."]+(?:\s+(?:asc|desc))?\s*,\s*)*(?:(?:min|max)\s*\(\s*)?(?:\w+\.)?ordinal\b/gi;

/** Matches `select *`, `a.*`, `table admitted` and `admitted as a (place)`, which use columns without their names. */
const allColumnsPattern =
  /(?:select|distinct|[,.])\s*\*|\btable\s+admitted\b|\badmitted\s+(?:as\s+)?(?!where\b|using\b|on\b|join\b)\w+\s*\(/i;

/** Matches, in a verbose plan, a whole row as a value, as in `to_jsonb(a)`. */
const wholeRowPattern = /ROW\(+\w+\.leg ->> 0\)|\.\*[,)]/;

/** Matches `operation_id` in a verbose plan, as in `(legs.leg ->> 1)`. */
const operationIdPattern = /^\(*\w+\.(?:leg ->> 1|operation_id)\)*$/;

/** Throws an `AdmissionError` if one of the writes, none of which is a plain history insert, needs `writesPer`. */
export function checkUnsetWrites(writes: readonly Write[], isService: boolean): void {
  for (const { label, sql, plan } of writes) {
    if (!isService && !(plan && groupsByOperation(plan))) {
      throw new AdmissionError(
        "setup",
        `The result of ${label} may depend on how often it runs. Add "writesPer": "operation" to the rules to run the writes for each operation, or "writesPer": "batch" to run them once for the batch.`,
      );
    }
    if (readsOrdinal(sql, plan)) {
      throw new AdmissionError(
        "setup",
        `The result of ${label} depends on "ordinal". Add "writesPer": "operation" to the rules, with which it is always 1, or "writesPer": "batch", with which it counts the operations of a batch.`,
      );
    }
  }
}

/** Returns whether a statement groups the legs by `operation_id`, and combines those of several operations nowhere. */
function groupsByOperation(plan: PlanNode): boolean {
  const readsLegs = (node: PlanNode) =>
    listNodes(node).some((each) => isLegSource(each) || each["CTE Name"] !== undefined);
  const nodes = listNodes(plan).filter(readsLegs);
  const groupings = nodes.filter(isGrouping);
  const mayCombine = (node: PlanNode) =>
    ["WindowAgg", "Limit", "SetOp"].includes(node["Node Type"]) ||
    node["Subplan Name"]?.startsWith("CTE ") === false;
  // A `Unique` node compares all of its output.
  const listKeys = (node: PlanNode) =>
    (node["Node Type"] === "Unique" ? node.Output : node["Group Key"]) ?? [];
  return (
    groupings.length > 0 &&
    groupings.every((node) => listKeys(node).some((key) => operationIdPattern.test(key))) &&
    !nodes.some(mayCombine)
  );
}

/** Returns whether a statement reads `ordinal` other than to sort or to group. */
function readsOrdinal(sql: string, plan: PlanNode | undefined): boolean {
  const isRanked = /\b(?:row_number|rank|dense_rank)\s*\(/i.test(sql);
  if (/\bordinal\b/i.test(isRanked ? sql : sql.replaceAll(sortPattern, ""))) return true;
  const planText = JSON.stringify(plan ?? "");
  return (
    planText.includes("->> 0)") && (allColumnsPattern.test(sql) || wholeRowPattern.test(planText))
  );
}
