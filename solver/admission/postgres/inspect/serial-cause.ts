import { quoteIdentifier } from "../table/catalog.ts";
import type { Reads } from "../table/reach.ts";
import type { BalanceTable } from "../table/table.ts";
import { mentions } from "../table/user-code.ts";
import type { Changes } from "./changes.ts";

type OwnTable = BalanceTable & { readonly oid: string };

/** Returns why a transaction may change what the rules read, or undefined if it cannot. */
export function findSerialCause(
  table: OwnTable,
  reads: Reads,
  changes: Changes,
): string | undefined {
  if (reads.opaque !== undefined) return `the rules may read any table through ${reads.opaque}`;
  const columns = listReadColumns(table);
  if (columns.length === 0 && reads.relations.length === 0) return undefined;
  if (changes.opaque !== undefined) return `${changes.opaque} may change what the rules read`;
  const changed = changes.tables.find(({ oid }) => reads.relations.includes(oid));
  if (changed !== undefined) return `they may change ${changed.name}, which the rules read`;
  for (const column of columns) {
    const writer = findColumnWriter(table, column, changes);
    if (writer !== undefined)
      return `${writer} may change ${quoteIdentifier(column)}, which the rules read`;
  }
  return undefined;
}

export function formatSerialNotice(
  { sql }: BalanceTable,
  cause: string,
  isDryRun: boolean,
): string {
  return isDryRun
    ? `Warning: a dry run decides all operations on the current rows of ${sql}. A real run can give other verdicts, because ${cause}.`
    : `Operations on ${sql} are decided one at a time, which is slower, because ${cause}.`;
}

/** Lists the columns of its own row that a rule may read. A changed key or balance fails the operation anyway. */
export function listReadColumns({
  columns,
  keyColumns,
  balance,
  rowExpressions,
}: BalanceTable): readonly string[] {
  const { source } = rowExpressions;
  const readsWholeRow = /(?<![\w'])a(?![\w']|"?\s*\.\s*[\w"])/i.test(source);
  const named = columns.filter(({ name }) => readsWholeRow || mentions(source, name));
  const generations = named.map(({ generation }) => generation).join("\n");
  return columns
    .filter((column) => named.includes(column) || mentions(generations, column.name))
    .filter((column) => column !== balance && !keyColumns.includes(column))
    .map(({ name }) => name);
}

/** Without these, a statement changes only the columns that it names. */
const replacesRowsPattern = /\b(?:delete|truncate|alter|drop)\b|u&"/i;

function findColumnWriter(
  { oid, versionColumn }: OwnTable,
  column: string,
  { tables, writers }: Changes,
): string | undefined {
  if (column === versionColumn) return "each operation";
  const family = tables.filter((each) => each.root === oid && each.foreignKey === null);
  const trigger = family
    .flatMap(({ triggers }) => triggers)
    .find(({ canEditRow, sql }) => canEditRow && (mentions(sql, column) || mayReplaceRow(sql)));
  if (trigger !== undefined) return `the trigger ${quoteIdentifier(trigger.name)}`;
  const ways = tables.filter((each) => each.oid === oid);
  const [foreignKey] = ways.flatMap((each) => each.foreignKey ?? []);
  if (foreignKey !== undefined)
    return `an action of the foreign key ${quoteIdentifier(foreignKey)}`;
  return writers.find(
    ({ sql, written }) =>
      ways.some(({ root }) => written.includes(root)) &&
      (mentions(sql, column) || replacesRowsPattern.test(sql)),
  )?.label;
}

/** Matches the uses of a trigger's rows that cannot assign a whole row. */
const harmlessUsePattern =
  /\breturn\s+(?:new|old|null)\s*;|\b(?:new|old)\s*(?:\.|(?:is\s+(?:not\s+)?distinct\s+from|<>|!=)\s*(?:new|old)\b)|\((?:new|old)\)/gi;

function mayReplaceRow(body: string): boolean {
  // A line that starts with `--` can be part of a string or a block comment, and then has code only after its end.
  const code = body.replaceAll(/^\s*--[^'"$*\n\r]*$/gm, "");
  return /\b(?:new|old|return|call)\b/i.test(code.replaceAll(harmlessUsePattern, " "));
}
