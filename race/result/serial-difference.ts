import { isDeepStrictEqual } from "node:util";
import { formatCount } from "@receipts/formats/text/plural.ts";
import { distinguishValues } from "../common/abridge.ts";
import { diffRows, type Rows } from "../common/row-diff.ts";
import type { Difference } from "../common/violation.ts";
import type { MaskingContext } from "./committed.ts";
import { type ComparedValue, newId } from "./facts.ts";

/** The rows of each table as they are compared: varying values are masked, and a generated id is `newId`. */
export type ComparedTables = readonly Rows<ComparedValue>[];

type Table = MaskingContext["tables"][number];

/** Lists the tables that have another number of rows than after a serial order, and then the values that differ. */
export function listTableDifferences(
  tables: readonly Table[],
  actual: ComparedTables,
  serial: ComparedTables,
): { readonly rows: readonly Difference[]; readonly values: readonly Difference[] } {
  const rows: Difference[] = [];
  const values = tables.flatMap((table, index) => {
    const { name } = table;
    const [count = 0, serialCount = 0] = [actual[index]?.length, serial[index]?.length];
    if (count === serialCount) return listValueDifferences(table, actual[index], serial[index]);
    const text = `${name} has ${formatCount(count, "row")} instead of ${serialCount}`;
    rows.push({ table: name, subject: name, text });
    return [];
  });
  return { rows, values };
}

/** Pairs the rows that differ, in the order of their primary keys. */
function listValueDifferences(
  { name, columns, numbers, primaryKey }: Table,
  actual: ComparedTables[number] | undefined,
  serial: ComparedTables[number] | undefined,
): readonly Difference[] {
  const toKey = (row: readonly unknown[]) =>
    JSON.stringify([primaryKey.map((number) => row[numbers.indexOf(number)]), row]);
  const sort = (rows: ComparedTables[number]) =>
    rows.toSorted((one, other) => (toKey(one) < toKey(other) ? -1 : 1));
  const toValue = (value: ComparedValue = null) => (value === newId ? "a new id" : value);
  const { removed, added } = diffRows(serial, actual);
  const serialRows = sort(removed);
  return sort(added).flatMap((row, rowIndex) =>
    columns.flatMap((column, index) => {
      const [value, serialValue] = [row[index], serialRows[rowIndex]?.[index]];
      if (isDeepStrictEqual(value, serialValue)) return [];
      const subject = `${name}.${column}`;
      const pair = [value, serialValue].map(toValue);
      const text = `${subject} = ${pair.map(distinguishValues(pair)).join(" instead of ")}`;
      return { table: name, subject, text };
    }),
  );
}
