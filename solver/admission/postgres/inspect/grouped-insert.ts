import { isLegSource } from "./plain-insert.ts";
import { isGrouping, listNodes, type PlanNode } from "./query-plan.ts";

/** Matches `operation_id` in a verbose plan, as in `(legs.leg ->> 1)`. */
const operationIdPattern = /^\(*\w+\.(?:leg ->> 1|operation_id)\)*$/;

/** Matches `ordinal` and `min(ordinal)` in a verbose plan, in ascending order. */
const ordinalPattern = /^\(*(?:min|max)?\(+\w+\.leg ->> 0\)\)::integer\)*$/;

const projections = ["Subquery Scan", "Result", "ProjectSet"];

/**
 * Returns whether a statement only inserts rows that it computes from the legs of one operation each, by grouping them
 * by `operation_id`. Only the listed nodes are allowed, so a window, a limit, a join or a subquery never passes.
 */
export function isGroupedInsert(plan: PlanNode, sql: string): boolean {
  const [insert, ...inputs] = listNodes(plan);
  const scan = inputs.pop();
  const keepsOperationsApart = (node: PlanNode) =>
    isGrouping(node)
      ? listKeys(node).some((key) => operationIdPattern.test(key))
      : [...projections, "Sort", "Incremental Sort"].includes(node["Node Type"]);
  return (
    insert?.Operation === "Insert" &&
    insert["Conflict Resolution"] === undefined &&
    scan !== undefined &&
    isLegSource(scan) &&
    inputs.some(isGrouping) &&
    inputs.every(keepsOperationsApart) &&
    [insert, ...inputs].every(({ Plans = [] }) => Plans.length === 1) &&
    !/\bdistinct\s+on\b/i.test(sql)
  );
}

/** Returns whether a grouped insert adds its rows in the order of the operations. */
export function sortsByOrdinal(plan: PlanNode): boolean {
  const [, ...inputs] = listNodes(plan);
  const last = inputs.find((node) => !projections.includes(node["Node Type"]));
  return ordinalPattern.test(last?.["Sort Key"]?.[0] ?? "");
}

/** Without `distinct on`, a `Unique` node compares all of its output. */
function listKeys(node: PlanNode): readonly string[] {
  return (node["Node Type"] === "Unique" ? node.Output : node["Group Key"]) ?? [];
}
