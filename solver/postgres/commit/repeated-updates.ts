import type { QuerySession, SqlStatement } from "../session.ts";
import { mentions } from "../table/user-code.ts";
import {
  isGrouping,
  listAssignedValues,
  listInputs,
  listJoined,
  listNodes,
  type PlanNode,
  parsePlans,
  readsNode,
} from "./query-plan.ts";

// If `update … from admitted` matches a row with several legs, PostgreSQL applies one of them and drops the others. An
// upsert or a `merge` fails instead, and `set n = n + 1` counts a batch once. Each of these statements is right for
// one operation, and wrong for a batch.

/** Matches an assignment such as `n = t.n + 1`. No plan shows those of an upsert or a `merge`. */
const incrementPattern =
  /\b(\w+)"?\s*=\s*(?:coalesce\()?(?:[\w"]+\.)?"?\1"?(?:,\s*0\))?\s*[+-]\s*[\d.]+\s*(?:[,);]|$|\b(?:from|where|when|returning)\b)/i;

/** Matches the columns on the left of an assignment. */
const assignedPattern = /(?:\bset\b|,)\s*(?:"?(\w+)"?|\(([^()]*)\))\s*=/gi;

/** Matches, in a verbose plan, a part of an expression that can grow with the batch. */
const batchValuePattern = /jsonb_array_elements|CTE Scan|InitPlan|\$\d|\b(?:sum|count|\w+_agg)\(/;

/** Returns why one of the user's statements is right only for one operation at a time, if its plan shows that. */
export async function findBatchHazard(
  session: QuerySession,
  { text, values = [] }: SqlStatement,
): Promise<string | undefined> {
  if (!/\bupdate\b/i.test(text)) return undefined;
  const [rows] = await session({ text: `explain (verbose, format json) ${text}`, values });
  const nodes = parsePlans(rows).flatMap(({ Plan }) => listNodes(Plan));
  const updates = nodes.filter(isUpdate);
  if (updates.some((update) => hasRowPerLeg(update, nodes)))
    return 'may match one row with several legs, and PostgreSQL would apply only one; group "admitted" by that row first';
  return incrementPattern.test(text) || updates.some((update) => addsFixedAmount(update, text))
    ? 'would add to a column only once per batch; add a sum or a count over "admitted" instead'
    : undefined;
}

function isUpdate({ Operation, "Conflict Resolution": resolution }: PlanNode): boolean {
  return Operation === "Update" || Operation === "Merge" || resolution === "UPDATE";
}

/** Returns whether an update computes a column from its old value and from tables, but not from the batch. */
function addsFixedAmount(update: PlanNode, sql: string): boolean {
  if (update.Operation !== "Update") return false;
  const columns = [...sql.matchAll(assignedPattern)].flatMap(
    ([, name, list]) => (name ?? list)?.match(/\w+/g) ?? [],
  );
  const subqueries = listJoined(update).filter((each) => each["Relation Name"] === undefined);
  return listAssignedValues(update).some(
    (value) =>
      / (?:[-+*/]|\|\|) /.test(value) &&
      columns.some((column) => mentions(value, column)) &&
      !batchValuePattern.test(value) &&
      !subqueries.some((each) => readsNode(value, each)),
  );
}

/** Returns whether the node's rows come from legs, other than through a node that `mergesLegs`. */
export function hasRowPerLeg(
  node: PlanNode,
  nodes: readonly PlanNode[],
  mergesLegs = isGrouping,
): boolean {
  if (node["Function Name"] === "jsonb_array_elements") return true;
  if (mergesLegs(node)) return false;
  const inputs = [
    ...nodes.filter((each) => each["Subplan Name"] === `CTE ${node["CTE Name"]}`),
    ...listInputs(node),
  ];
  // A nested `with` query can reuse a name, which must not lead in a circle.
  const others = nodes.filter((each) => !inputs.includes(each));
  return inputs.some((input) => hasRowPerLeg(input, others, mergesLegs));
}
