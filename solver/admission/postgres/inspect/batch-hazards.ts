import { mentions } from "../table/user-code.ts";
import {
  hasRowPerLeg,
  isGrouping,
  listAssignedValues,
  listConditions,
  listJoined,
  listNodes,
  type PlanNode,
  readsNode,
} from "./query-plan.ts";

// FROZEN: add no pattern and change none. They keep the command as it was in 0.6.0 for rules without `writesPer`, and
// nothing else uses them. They recognize some statements that are right for one operation, but give another result for
// several. No list of such statements is complete, so the answer to a missed one is `"writesPer": "operation"`.

type Write = {
  readonly sql: string;
  readonly nodes: readonly PlanNode[];
  /** The names of the columns that its `set` clauses assign. */
  readonly assigned: readonly string[];
};

const assignedPattern = /(?:\bset\b|,)\s*(?:"?(\w+)"?|\(([^()]*)\))\s*=/gi;

/** Matches `n + 1` and `coalesce(n, 0) + 1`, with the column as its group. */
const incrementPattern = /\b(\w+)"?(?:,\s*0\))?\s*[+-]\s*[\d.]+(?![\d.]|\s*[*/])/g;

const addsExcludedPattern = /[+-]\s*excluded\.|excluded\.[\w"]+\s*\+/i;

/** Matches a number other than zero in a verbose plan, such as `1` or `'-5'::integer`. */
const constantPattern = /^\(?'?-?[\d.]*[1-9][\d.]*(?:$|'|\))/;

/** Matches, in a verbose plan, a part of an expression that can grow with the batch. */
const batchValuePattern = /jsonb_array_elements|CTE Scan|\b(?:sum|count|\w+_agg)\(/;

/** Returns why a write may be right only for one operation at a time. `sql` is its text without the definition of `admitted`. */
export function findBatchHazard(plan: PlanNode, sql: string): string | undefined {
  if (!/\b(?:update|not|max)\b/i.test(sql)) return undefined;
  const nodes = listNodes(plan);
  const assigned = [...sql.matchAll(assignedPattern)].flatMap(
    ([, name, list]) => (name ?? list)?.toLowerCase().match(/\w+/g) ?? [],
  );
  const write = { sql, nodes, assigned };
  const updates = nodes.filter(isUpdate);
  // PostgreSQL applies only one match of an `update`. An upsert or a `merge` fails instead.
  if (updates.some((update) => hasRowPerLeg(update, nodes)))
    return 'may match one row with several legs, and PostgreSQL would apply only one; group "admitted" by that row first';
  if (updates.some((update) => addsFixedAmount(update, write)))
    return 'may add to a column only once per batch; add a sum or a count over "admitted" instead';
  return nodes.some((node) => testsOwnChange(node, write))
    ? "tests the rows that it changes, so each operation must see the earlier ones"
    : undefined;
}

/** Returns whether a write may number its rows with `max(…) + ordinal`, which skips numbers if `ordinal` keeps counting. */
export function numbersByOrdinal(sql: string): boolean {
  return /\bmax\s*\(/i.test(sql) && /\+\s*(?:\w+\.)?"?ordinal\b|\bordinal"?\s*\+/i.test(sql);
}

function isUpdate({ Operation, "Conflict Resolution": resolution }: PlanNode): boolean {
  return Operation === "Update" || Operation === "Merge" || resolution === "UPDATE";
}

/** Returns whether a column is computed from its old value and from constants or tables, but not from the batch. */
function addsFixedAmount(update: PlanNode, write: Write): boolean {
  const { sql, nodes, assigned } = write;
  // No plan shows the assignments of an upsert or a `merge`.
  const increments = [...sql.toLowerCase().matchAll(incrementPattern)];
  if (increments.some(([, column = ""]) => assigned.includes(column))) return true;
  const subqueries = listJoined(update).filter((each) => each["Relation Name"] === undefined);
  const hasConstant = ({ Output = [] }: PlanNode) =>
    Output.some((value) => constantPattern.test(value));
  if (update.Operation === "Insert")
    return addsExcludedPattern.test(sql) && subqueries.some(hasConstant);
  const accumulations = listAccumulations(update, write);
  if (accumulations.length > 0 && subqueries.filter(isGrouping).some(hasConstant)) return true;
  const initPlans = JSON.stringify(
    nodes.filter((each) => each["Subplan Name"]?.startsWith("InitPlan")),
  );
  return accumulations.some(
    (value) =>
      !batchValuePattern.test(/\$\d|InitPlan/.test(value) ? value + initPlans : value) &&
      !subqueries.some((each) => readsNode(value, each)),
  );
}

/** Returns whether an insert depends on the rows that its table already has, or an update on a total that it changes. */
function testsOwnChange(node: PlanNode, write: Write): boolean {
  const { sql, nodes, assigned } = write;
  if (node.Operation === "Insert") {
    const isScanned = nodes.some(
      (each) => each.Operation === undefined && each["Relation Name"] === node["Relation Name"],
    );
    // `max(n) + ordinal` already numbers a whole batch.
    const numbersRows = /\bmax\(/i.test(sql) && !/\b(?:ordinal|row_number)\b/i.test(sql);
    return isScanned && (numbersRows || /\bnot\s+(?:exists|in)\b/i.test(sql));
  }
  const accumulations = listAccumulations(node, write);
  const totals = assigned.filter((column) =>
    accumulations.some((value) => mentions(value, column)),
  );
  const tests = [
    ...listJoined(node).flatMap(listConditions),
    ...accumulations.flatMap(
      (value) => value.match(/\bWHEN .*? THEN|\b(?:GREATEST|LEAST)\(.*/g) ?? [],
    ),
  ];
  return totals.some((column) => tests.some((test) => mentions(test, column)));
}

/** Lists the `set` expressions of an `update` that do arithmetic on an assigned column. */
function listAccumulations(node: PlanNode, { assigned }: Write): readonly string[] {
  return (node.Operation === "Update" ? listAssignedValues(node) : []).filter(
    (value) =>
      / (?:[-+*/]|\|\|) /.test(value) && assigned.some((column) => mentions(value, column)),
  );
}
