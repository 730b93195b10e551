import { toColumnKey } from "../../database/object-ids.ts";
import type { RaceSchema } from "../../database/schema.ts";
import type { VaryingValues } from "../../scheduler/varying.ts";

/**
 * Returns a note that lists the columns which the default rule ignores because their values vary between runs. Serial
 * id columns, and those in `unlisted`, are left out.
 */
export function getMaskedColumnsNote(
  { tables, serialColumns }: RaceSchema,
  { columns }: VaryingValues,
  unlisted: ReadonlySet<string> = new Set(),
): readonly string[] {
  const isListed = (key: string) =>
    columns.has(key) && !serialColumns.has(key) && !unlisted.has(key);
  const names = tables.flatMap(({ name, oid, numbers, columns: columnNames }) =>
    columnNames
      .filter((_, index) => isListed(toColumnKey(oid, numbers[index] ?? 0)))
      .map((column) => `${name}.${column}`),
  );
  if (names.length === 0) return [];
  return [
    `These columns differ between runs, and were not compared with serial orders: ${names.join(", ")}.`,
  ];
}
