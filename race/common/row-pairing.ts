// Two runs may store the same rows in different orders, such as that of their random UUIDs. Compared in those orders, the
// rows would differ in every column.

import type { Rows } from "./row-diff.ts";
import { listValueParts } from "./value-paths.ts";

/** A row with the text of each of its fields. A field is a column, or a path in a JSON document or an array. */
type FieldRow = { readonly row: Rows[number]; readonly fields: ReadonlyMap<string, string> };

/**
 * Orders two lists of rows so that the rows at each index correspond. It tries the given orders, and sorting
 * by each field that has the same values in both lists, and chooses the first under which the fewest fields differ.
 */
export function pairRows(one: Rows, other: Rows): readonly [Rows, Rows] {
  if (one.length < 2 || one.length !== other.length) return [one, other];
  const [first, second] = [one.map(toFieldRow), other.map(toFieldRow)];
  const stable = listStableFields(first, second);
  const evaluate = (left: readonly FieldRow[], right: readonly FieldRow[]) => ({
    rows: [left.map(({ row }) => row), right.map(({ row }) => row)] as const,
    differenceCount: stable.filter(
      (field) => !isEqual(listTexts(left, field), listTexts(right, field)),
    ).length,
  });
  let best = evaluate(first, second);
  for (const field of stable) {
    if (best.differenceCount === 0) break;
    const order = [field, ...stable];
    const sorted = evaluate(sortByFields(first, order), sortByFields(second, order));
    if (sorted.differenceCount < best.differenceCount) best = sorted;
  }
  return best.rows;
}

function toFieldRow(row: Rows[number]): FieldRow {
  const fields = new Map<string, string>();
  for (const [column, value] of row.entries()) {
    for (const [path, text] of value === null ? [] : listValueParts(value)) {
      const field = `${column} ${path}`;
      fields.set(field, `${fields.get(field) ?? ""}\0${text}`);
    }
  }
  return { row, fields };
}

/**
 * Lists the fields that have the same values in both lists. Those with the most distinct values come first, because a
 * random flag often has the same values by chance.
 */
function listStableFields(one: readonly FieldRow[], other: readonly FieldRow[]): readonly string[] {
  return [...new Set(one.flatMap(({ fields }) => [...fields.keys()]))]
    .filter((field) => isEqual(listTexts(one, field).sort(), listTexts(other, field).sort()))
    .map((field) => ({ field, distinctCount: new Set(listTexts(one, field)).size }))
    .sort((first, second) => second.distinctCount - first.distinctCount)
    .map(({ field }) => field);
}

function listTexts(rows: readonly FieldRow[], field: string): string[] {
  return rows.map(({ fields }) => fields.get(field) ?? "");
}

function isEqual(one: readonly string[], other: readonly string[]): boolean {
  return one.every((text, index) => text === other[index]);
}

function sortByFields(rows: readonly FieldRow[], order: readonly string[]): readonly FieldRow[] {
  return rows.toSorted((one, other) => {
    const field = order.find((each) => one.fields.get(each) !== other.fields.get(each));
    if (field === undefined) return 0;
    return (one.fields.get(field) ?? "") < (other.fields.get(field) ?? "") ? -1 : 1;
  });
}
