import { describeStatement } from "../../sql/describe.ts";
import {
  getCalledNames,
  isGeneratorCall,
  readConstant,
  readFilter,
} from "../../sql/plan-expressions.ts";
import { getAssignedColumns } from "../../sql/row-effects.ts";
import { toColumnKey } from "../object-ids.ts";
import {
  addRowAccess,
  type KeySet,
  type RowAccess,
  type RowFootprint,
  type RowSet,
} from "../row-access.ts";
import type { CatalogTable, RowCatalog } from "./catalog.ts";
import { getInput, getNodeText, listNodes, type PlanNode } from "./plan.ts";
import { getOrderUse, type OrderUse, type TableScan } from "./row-order.ts";

/** What a statement does to rows in any state of the database. */
export type StatementAnalysis = { readonly footprint: RowFootprint; readonly order: OrderUse };

/** Derives a statement's row footprint from its plan. Returns `undefined` if any part of the plan is not understood. */
export function analyzePlan(
  text: string,
  root: PlanNode,
  catalog: RowCatalog,
): StatementAnalysis | undefined {
  const nodes = listNodes(root);
  const calledNames = nodes.flatMap((node) => getCalledNames(getNodeText(node)));
  const isModifying = root["Node Type"] === "ModifyTable";
  const scans = readScans(nodes.slice(isModifying ? 1 : 0), catalog);
  if (scans === undefined || calledNames.some((name) => catalog.opaqueNames.has(name)))
    return undefined;
  const footprint = new Map<number, RowAccess>();
  const locksRows = nodes.some((node) => node["Node Type"] === "LockRows");
  for (const { table, rows } of scans) {
    const locks = locksRows ? [rows] : [];
    addRowAccess(footprint, table.oid, { reads: [rows], locks, blocksKeyChecks: locksRows });
  }
  if (isModifying) {
    const table = findTable(root, catalog);
    const access = table && analyzeWrite(text, root, { table, scans, catalog });
    if (table === undefined || access === undefined) return undefined;
    addRowAccess(footprint, table.oid, access);
    // An update that assigns no foreign key still checks those of a row that its own transaction has written.
    for (const parent of table.parents) addRowAccess(footprint, parent, { checksKeys: true });
  }
  return { footprint, order: getOrderUse(text, root, scans, catalog) };
}

/** Returns the scans among some nodes, or `undefined` if a node accesses a relation in any other way. */
function readScans(
  nodes: readonly PlanNode[],
  catalog: RowCatalog,
): readonly TableScan[] | undefined {
  const scans: TableScan[] = [];
  for (const node of nodes) {
    if (node["Relation Name"] === undefined && node["Node Type"] !== "Foreign Scan") continue;
    const [table, alias] = [findTable(node, catalog), node.Alias ?? ""];
    if (table === undefined || node["Node Type"] !== "Seq Scan") return undefined;
    const rows = readFilter(node.Filter, alias, table.columns).map(
      ([{ number }, values]) => [toColumnKey(table.oid, number), values] as const,
    );
    scans.push({ table, alias, rows: new Map(rows) });
  }
  return scans;
}

function findTable(node: PlanNode, { tables }: RowCatalog): CatalogTable | undefined {
  return tables.find(
    ({ name, schema }) => name === node["Relation Name"] && schema === node.Schema,
  );
}

type WriteContext = {
  readonly table: CatalogTable;
  readonly scans: readonly TableScan[];
  readonly catalog: RowCatalog;
};

function analyzeWrite(
  text: string,
  root: PlanNode,
  { table, scans, catalog }: WriteContext,
): Partial<RowAccess> | undefined {
  // A view may rename the columns that an UPDATE assigns.
  if (
    !table.hasPlainWrites ||
    describeStatement(text).names.some((name) => catalog.viewNames.has(name))
  )
    return undefined;
  if (root.Operation === "Insert")
    return root["Conflict Resolution"] === undefined
      ? analyzeInsert(root, table, catalog)
      : undefined;
  const rows = scans.find(({ alias }) => alias === root.Alias)?.rows;
  if (rows === undefined) return undefined;
  if (root.Operation === "Update") return analyzeUpdate(getAssignedColumns(text), table, rows);
  // Removing a referenced row checks or changes other rows.
  if (root.Operation !== "Delete" || table.referencedColumns.length > 0) return undefined;
  const removedKeys = table.keys.map((key) => toKeySet(table, key, rows));
  return { locks: [rows], removedKeys, blocksKeyChecks: true, changesKeyChecks: true };
}

function analyzeInsert(
  root: PlanNode,
  table: CatalogTable,
  { mayRepeatIds }: RowCatalog,
): Partial<RowAccess> {
  const output = getInput(root)?.Output ?? [];
  const getExpression = (number: number) =>
    output.length === table.width ? (output[number - 1] ?? "") : "";
  const rows = new Map<string, readonly string[]>();
  for (const { number, keyType, isGenerated } of table.columns) {
    const value =
      keyType === null || isGenerated ? undefined : readConstant(getExpression(number), keyType);
    if (value !== undefined) rows.set(toColumnKey(table.oid, number), [value]);
  }
  const isGenerator = (number: number) =>
    isGeneratorCall(getExpression(number)) &&
    /integer|uuid/.test(table.columns.find((column) => column.number === number)?.keyType ?? "");
  const addedKeys = table.keys.map((key) => {
    const number = mayRepeatIds ? undefined : key.columns.find(isGenerator);
    const generator = number === undefined ? undefined : `${number} ${getExpression(number)}`;
    return { ...toKeySet(table, key, rows), generator };
  });
  return { versions: [rows], addedKeys, changesKeyChecks: true };
}

function analyzeUpdate(
  assignedNames: readonly string[] | undefined,
  table: CatalogTable,
  rows: RowSet,
): Partial<RowAccess> | undefined {
  const names = table.columns.map(({ name }) => name.toLowerCase());
  if (assignedNames === undefined || assignedNames.some((name) => !names.includes(name)))
    return undefined;
  const assigned = table.columns
    .filter(({ name, isGenerated }) => isGenerated || assignedNames.includes(name.toLowerCase()))
    .map(({ number }) => number);
  const isAssigned = (number: number) => assigned.includes(number);
  if (table.referencedColumns.some(isAssigned)) return undefined;
  const newRows = new Map(rows);
  for (const number of assigned) newRows.delete(toColumnKey(table.oid, number));
  const changedKeys = table.keys.filter(({ columns }) => columns.some(isAssigned));
  return {
    locks: [rows],
    versions: [newRows],
    removedKeys: changedKeys.map((key) => toKeySet(table, key, rows)),
    addedKeys: changedKeys.map((key) => toKeySet(table, key, newRows)),
    blocksKeyChecks: changedKeys.length > 0,
    changesKeyChecks: table.referencingColumns.some(isAssigned),
  };
}

function toKeySet(
  { oid }: CatalogTable,
  { index, columns }: CatalogTable["keys"][number],
  rows: RowSet,
): KeySet {
  const keys = columns.map((number) => toColumnKey(oid, number));
  return { index, rows: new Map([...rows].filter(([column]) => keys.includes(column))) };
}
