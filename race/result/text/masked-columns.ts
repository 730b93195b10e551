import type { Note } from "../../common/note.ts";
import { toColumnKey } from "../../database/object-ids.ts";
import type { RaceSchema } from "../../database/schema.ts";
import { isMasked, type VaryingValues } from "../../scheduler/varying.ts";

type MaskedColumnOptions = {
  /** The columns to leave out of the note. */
  readonly unlisted: ReadonlySet<string>;
  /** The columns to leave out of the verdict. */
  readonly unnamed: ReadonlySet<string>;
  /** The tables in which a masked value may hide a difference. Only their columns are named in the verdict, or listed in part. */
  readonly doubtfulTables: ReadonlySet<number>;
};

/** Returns a note that lists the columns which the default rule ignores because their values vary, apart from serial ids. */
export function getMaskedColumnsNote(
  { tables, serialColumns }: RaceSchema,
  { columns }: VaryingValues,
  { unlisted, unnamed, doubtfulTables }: MaskedColumnOptions,
): readonly Note[] {
  const listNames = (listed: typeof tables, omitted: ReadonlySet<string>) =>
    listed.flatMap(({ name, oid, numbers, columns: columnNames }) =>
      columnNames.flatMap((column, index) => {
        const key = toColumnKey(oid, numbers[index] ?? 0);
        if (serialColumns.has(key) || omitted.has(key)) return [];
        if (columns.has(key)) return `${name}.${column}`;
        return doubtfulTables.has(oid) && isMasked(columns, key)
          ? `parts of ${name}.${column}`
          : [];
      }),
    );
  const names = listNames(tables, unlisted);
  if (names.length === 0) return [];
  const message = `These columns differ between runs, and were not compared with serial orders: ${names.join(", ")}.`;
  const doubtful = tables.filter(({ oid }) => doubtfulTables.has(oid));
  return [{ code: "masked_columns", message, columns: listNames(doubtful, unnamed) }];
}
