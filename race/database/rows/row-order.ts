import {
  getCalledNames,
  isExactExpression,
  isHarmless,
  omitExactAggregates,
  omitHarmlessAggregates,
  omitSortOrder,
  readColumn,
} from "../../sql/plan-expressions.ts";
import { readLimit } from "../../sql/row-effects.ts";
import { toColumnKey } from "../object-ids.ts";
import type { RowSet } from "../row-access.ts";
import type { CatalogTable, RowCatalog } from "./catalog.ts";
import { getInput, getNodeText, listNodes, type PlanNode } from "./plan.ts";

/** One scan of a table in a plan. */
export type TableScan = {
  readonly table: CatalogTable;
  readonly alias: string;
  readonly rows: RowSet;
};

/** How a statement may depend on the physical order of rows, which depends on the order of the writes. */
export type OrderUse = {
  /** The tables of which it may read several rows. */
  readonly tables: readonly number[];
  /**
   * What their order can change if the statement succeeds without a wait: `nothing`, only the order of the `result`
   * rows, or `anything`, such as which rows a LIMIT keeps.
   */
  readonly affects: "nothing" | "result" | "anything";
  /** The LIMIT on the result, which affects anything if the result reaches it. */
  readonly limit: number;
};

/** The nodes whose rows, as a multiset, do not depend on the order of their input. */
const orderFreeNodePattern =
  /^(?:Result|(?:Seq|Values|Subquery) Scan|Nested Loop|Hash Join|Hash|Materialize|Memoize|Sort|Append|Aggregate|Group)$/;

const joinNodePattern = /^(?:Seq Scan|Nested Loop|Hash Join|Hash|Materialize|Memoize)$/;

/** Aggregates that do not depend on the order of their input, whatever its type. */
const countingAggregatePattern = /^(?:count|bool_and|bool_or|every)$/;

export function getOrderUse(
  text: string,
  root: PlanNode,
  scans: readonly TableScan[],
  catalog: RowCatalog,
): OrderUse {
  const tables = scans.filter((scan) => !hasOneRow(scan)).map(({ table }) => table.oid);
  const isModifying = root["Node Type"] === "ModifyTable";
  // Nodes at the top see each row that the statement returns or writes, and no other.
  const top: PlanNode[] = [];
  let body = root;
  for (const type of ["ModifyTable", "Limit", "LockRows"]) {
    if (body["Node Type"] !== type) continue;
    top.push(body);
    body = getInput(body) ?? body;
  }
  const nodes = listNodes(root);
  const isOrderFree = (node: PlanNode) =>
    (top.includes(node) || orderFreeNodePattern.test(node["Node Type"])) &&
    raisesNoError(node) &&
    hasOrderFreeExpressions(node, nodes, scans, catalog);
  // A row that has several partners in a join is updated from the first one.
  const isJoinedUpdate =
    root.Operation === "Update" &&
    listNodes(body).some((node) => /Join|Loop/.test(node["Node Type"]));
  const none = Number.POSITIVE_INFINITY;
  if (isJoinedUpdate || !nodes.every(isOrderFree))
    return { tables, affects: "anything", limit: none };
  const hasOneResult = body["Node Type"] === "Aggregate" && body["Group Key"] === undefined;
  if (hasOneResult || (!isModifying && isTotallySorted(body, scans)))
    return { tables, affects: "nothing", limit: none };
  const hasLimit = top.some((node) => node["Node Type"] === "Limit");
  if (!hasLimit) return { tables, affects: "result", limit: none };
  return { tables, affects: "result", limit: isModifying ? 0 : readLimit(text) };
}

/** Returns whether a scan's filter fixes all columns of a unique key. */
function hasOneRow({ table, rows }: TableScan): boolean {
  return table.keys.some(({ columns }) =>
    columns.every((number) => rows.get(toColumnKey(table.oid, number))?.length === 1),
  );
}

/** Returns whether a node's conditions cannot fail. A scan that stops early may or may not reach the row that does. */
function raisesNoError(node: PlanNode): boolean {
  const isAggregate = node["Node Type"] === "Aggregate";
  const filter = isAggregate ? omitHarmlessAggregates(node.Filter ?? "") : node.Filter;
  const compared =
    node["Parent Relationship"] === "SubPlan" && !isAggregate ? (node.Output ?? []) : [];
  return [filter, node["Join Filter"], node["Hash Cond"], ...compared].every(isHarmless);
}

function hasOrderFreeExpressions(
  node: PlanNode,
  nodes: readonly PlanNode[],
  scans: readonly TableScan[],
  { volatileNames, aggregateNames }: RowCatalog,
): boolean {
  // The columns of a subquery may have the name of a table's column, but another type.
  const hasOnlyTables = nodes.every((other) => !/^(?!Seq).* Scan$|Append/.test(other["Node Type"]));
  const columns = scans.flatMap(({ table }) => table.columns);
  const isExact = (expression: string) => hasOnlyTables && isExactExpression(expression, columns);
  const text = omitExactAggregates(getNodeText(node), isExact);
  const isOrderFreeCall = (name: string) =>
    countingAggregatePattern.test(name) ||
    !(volatileNames.has(name) || aggregateNames.has(name) || name.endsWith("agg"));
  // A group is represented by its first row, and equal values such as 1.0 and 1.00 may differ.
  return (
    !("Grouping Sets" in node) &&
    (node["Group Key"] ?? []).every(isExact) &&
    getCalledNames(text).every(isOrderFreeCall)
  );
}

/** Returns whether a node sorts joined tables by a unique key of each one that may have several rows. */
function isTotallySorted(node: PlanNode, scans: readonly TableScan[]): boolean {
  const input = getInput(node);
  if (node["Node Type"] !== "Sort" || input === undefined) return false;
  if (!listNodes(input).every((below) => joinNodePattern.test(below["Node Type"]))) return false;
  const sortKeys = (node["Sort Key"] ?? []).map(omitSortOrder);
  return scans.every((scan) => {
    const { table, alias, rows } = scan;
    const isDetermined = (number: number) =>
      rows.get(toColumnKey(table.oid, number))?.length === 1 ||
      sortKeys.some((key) => {
        const column = readColumn(key, alias, table.columns);
        return column?.number === number && column.isExact && !column.isNullable;
      });
    return table.keys.some(({ columns }) => columns.every(isDetermined));
  });
}
