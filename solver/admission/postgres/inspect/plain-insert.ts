import { listNodes, type PlanNode } from "./query-plan.ts";

/** Pass this as the legs when planning a statement, to tell `admitted` from any other JSON array. */
export const legsMarker = '["yichus legs"]';

/** The expression of `ordinal` in a verbose plan, as in `(((legs.leg ->> 0))::integer)`. */
const ordinalPattern = /^\(+\w+\.leg ->> 0\)\)::integer\)*$/;

/**
 * Returns whether a verbose plan inserts at most one row per leg, in the order of the operations, and computes each from
 * its leg alone. Only these nodes are allowed, so an aggregate, a window, a limit, a join or a subquery never passes.
 */
export function isPlainInsert(plan: PlanNode): boolean {
  const [insert, ...inputs] = listNodes(plan);
  const scan = inputs.pop();
  return (
    insert?.Operation === "Insert" &&
    insert["Conflict Resolution"] === undefined &&
    scan !== undefined &&
    isScanOfLegs(scan) &&
    inputs.every(keepsRows) &&
    [insert, ...inputs].every(({ Plans = [] }) => Plans.length === 1)
  );
}

/** Returns whether a node of a verbose plan reads the legs. */
export function isLegSource({ "Function Call": call }: PlanNode): boolean {
  return call === `jsonb_array_elements('${legsMarker}'::jsonb)`;
}

/** A filter must not read `ordinal`, which counts through the batch. */
function isScanOfLegs(node: PlanNode): boolean {
  return isLegSource(node) && !node.Filter?.includes("->> 0)");
}

/** Any other order would change the values that a sequence gives to the rows. */
function keepsRows(node: PlanNode): boolean {
  if (node["Node Type"] === "Sort") return ordinalPattern.test(node["Sort Key"]?.[0] ?? "");
  const isProjection = node["Node Type"] === "Subquery Scan" || node["Node Type"] === "Result";
  return isProjection && node.Filter === undefined;
}
