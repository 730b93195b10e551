import {
  type Explained,
  hasRowPerLeg,
  isGrouping,
  listAssignedValues,
  listConditions,
  listInputs,
  listJoined,
  listNodes,
  type PlanNode,
  readsNode,
} from "../inspect/query-plan.ts";
import { legValuePattern, operationValuePattern } from "./admitted-table.ts";

// Reads from a verbose plan whether an `update` can match a row twice, and whether it did. With `analyze`, a transfer
// from an account to itself gives a plan like this, in which two matches have updated one row:
//
//   Update on totals t (actual rows=1)
//     -> Hash Join (actual rows=2)
//          Hash Cond: (t.account = (legs.leg ->> 8))
//          -> Seq Scan on totals t
//          -> Hash -> Function Scan on jsonb_array_elements legs

function listUpdates({ Plan }: Explained): readonly PlanNode[] {
  return listNodes(Plan).filter(({ Operation }) => Operation === "Update");
}

/** Lists the updates whose plans do not rule out a second match. */
export function listDoubtfulUpdates(explained: Explained): readonly PlanNode[] {
  return listUpdates(explained).filter(
    (update) => sharesTable(update, explained) || !matchesRowsOnce(update),
  );
}

/** A statement updates a row only once, even in two of its `with` queries. */
function sharesTable(update: PlanNode, explained: Explained): boolean {
  return listUpdates(explained).some(
    (other) => other !== update && other["Relation Name"] === update["Relation Name"],
  );
}

/**
 * Returns whether an update joins its table to nothing, to one total, or to groups by their only key, as here:
 *
 *     Update on totals t
 *       -> Hash Join
 *            Hash Cond: (t.account = a.account)              joinsByEqualColumns
 *            -> Seq Scan on totals t                         the only row source
 *            -> Hash -> Subquery Scan on a -> HashAggregate  the only grouping
 *                 Group Key: (legs.leg ->> 8)
 *                 Output: (legs.leg ->> 8), sum(...)         hasOnlyKeyAndTotals
 */
function matchesRowsOnce(update: PlanNode): boolean {
  const joined = listJoined(update);
  const [grouping, secondGrouping] = joined.filter(isGrouping);
  const rowSources = joined.filter(
    (each) => listInputs(each).length === 0 || each["Node Type"] === "ProjectSet",
  );
  if (rowSources.length > 1 || secondGrouping !== undefined) return false;
  if (grouping === undefined || grouping.Strategy === "Plain") return true;
  return hasOnlyKeyAndTotals(grouping) && joined.some(joinsByEqualColumns);
}

/** Any other column, such as `min(project)`, could be the one that the update joins on. */
function hasOnlyKeyAndTotals({ "Group Key": keys = [], Output = [] }: PlanNode): boolean {
  const strip = (value: string) => value.replaceAll(/[()]/g, "");
  const isKey = (value: string) => keys.some((key) => strip(key) === strip(value));
  return (
    keys.length === 1 && Output.every((value) => isKey(value) || /\b(?:sum|count)\(/.test(value))
  );
}

/** Matches `t.account` and `(t.account)::text`. */
const columnSource = String.raw`\(?[\w"]+\.[\w"]+(?:\)::[\w ]+)?`;
const equalColumnsPattern = new RegExp(String.raw`\(${columnSource} = ${columnSource}\)`);

function joinsByEqualColumns(node: PlanNode): boolean {
  return listConditions(node).some((each) => equalColumnsPattern.test(each) && !/ OR /.test(each));
}

/** Returns whether an update had more than `perRow` matches for each row that it updated. */
export function exceedsMatches(update: PlanNode, explained: Explained, perRow: number): boolean {
  const matched = listInputs(update).reduce((sum, each) => sum + (each["Actual Rows"] ?? 0), 0);
  // A single match is skipped only by a trigger, or if another writer has changed the row.
  if (matched === 1 && !sharesTable(update, explained)) return false;
  // A trigger is called for a row that it skips, but not for a row that the statement has already updated.
  const calls = (explained.Triggers ?? [])
    .filter(({ Relation }) => Relation === update["Relation Name"])
    .map(({ Calls }) => Calls);
  return matched > perRow * Math.max(update["Actual Rows"] ?? 0, ...calls);
}

/** Returns whether it matters which of the matches is applied. For `set paid = true`, any will do. */
export function losesLeg(
  update: PlanNode,
  explained: Explained,
  { legCount, operationCount }: { readonly legCount: number; readonly operationCount: number },
): boolean {
  if (sharesTable(update, explained)) return true;
  const nodes = listNodes(explained.Plan);
  // A statement that joins the legs, but reads only what they share, repeats each match once per leg.
  const repeatsPerLeg =
    operationCount === 1 &&
    hasRowPerLeg(update, nodes) &&
    !legValuePattern.test(JSON.stringify(explained.Plan));
  if (repeatsPerLeg && !exceedsMatches(update, explained, legCount)) return false;
  const joined = listJoined(update);
  const comesFromLegs = (node: PlanNode) => hasRowPerLeg(node, nodes, () => false);
  return listAssignedValues(update).some((value) => {
    const varying = operationCount === 1 ? value.replaceAll(operationValuePattern, "") : value;
    const isRead = (node: PlanNode) => readsNode(varying, node);
    // In `total + products.price`, the leg may have chosen the product.
    const aliases = new Set([update, ...joined].filter(isRead).map(({ Alias }) => Alias));
    return aliases.size > 1 || joined.filter(isRead).some(comesFromLegs);
  });
}
