import { splitKeyParts } from "../../rules/composite-key.ts";
import { AdmissionError } from "../error.ts";
import { type QuerySession, selectJson } from "../session.ts";
import type { AdmitterOptions } from "../types.ts";
import { type CatalogColumn, type CatalogRelation, quoteIdentifier } from "./catalog.ts";
import { canConflateKeys, createKeyValidator } from "./column-types.ts";

/** Returns the names of the key columns. A string is split at its commas, unless a column has exactly that name. */
export function listKeyColumnNames(
  { columns }: CatalogRelation,
  keyColumn: AdmitterOptions["keyColumn"],
): readonly string[] {
  if (typeof keyColumn !== "string") return keyColumn;
  if (columns.some(({ name }) => name === keyColumn)) return [keyColumn];
  return keyColumn.split(",").map((name) => name.trim());
}

/**
 * Checks that the columns identify a row, and returns a predicate for whether they can store a key unchanged. Throws an
 * `AdmissionError` otherwise.
 */
export async function checkKeyColumns(
  session: QuerySession,
  keyColumns: readonly CatalogColumn[],
  { table, createsRows }: { readonly table: string; readonly createsRows: boolean },
): Promise<(key: string) => boolean> {
  const validators = keyColumns.map((column) => checkKeyType(column, table, createsRows));
  const names = keyColumns.map(({ name }) => name);
  const indexes = await selectJson<UniqueIndex>(session, uniqueIndexesSql, [table]);
  const uniqueKeys = indexes
    .filter(({ predicate }) => predicate === null)
    .map(({ columns }) => columns);
  // An index on some of the columns makes the key unique too, but `on conflict` needs an index on all of them.
  const isUnique = uniqueKeys.some(
    (index) =>
      index.every((name) => names.includes(name)) &&
      (!createsRows || names.every((name) => index.includes(name))),
  );
  if (!isUnique) throw new AdmissionError("setup", formatMissingIndex(names, indexes, table));
  const [first, second] = validators;
  if (first !== undefined && second === undefined) return first;
  return (key) => {
    const parts = splitKeyParts(key);
    return (
      parts?.length === validators.length && parts.every((part, index) => validators[index]?.(part))
    );
  };
}

type UniqueIndex = { readonly columns: readonly string[]; readonly predicate: string | null };

/** Selects each valid and non-deferred unique index without expressions. */
const uniqueIndexesSql = `
select (
  select json_agg(a.attname order by k.position)
  from unnest(i.indkey::int2[]) with ordinality as k (number, position)
  join pg_attribute a on a.attrelid = i.indrelid and a.attnum = k.number
  where k.position <= i.indnkeyatts) as columns, pg_get_expr(i.indpred, i.indrelid) as predicate
from pg_index i
where i.indrelid = $1::regclass and i.indisunique and i.indisvalid and i.indimmediate and i.indexprs is null
order by i.indnkeyatts, i.indexrelid`;

function checkKeyType(
  column: CatalogColumn,
  table: string,
  createsRows: boolean,
): (key: string) => boolean {
  const subject = `The key column ${quoteIdentifier(column.name)} of ${table}`;
  const canStore = createKeyValidator(column);
  if (canStore === undefined) {
    throw new AdmissionError(
      "setup",
      `${subject} has the type ${column.cast}; use a text, varchar, char, citext, integer, uuid, enum, date or timestamp column.`,
    );
  }
  if (createsRows && canConflateKeys(column)) {
    throw new AdmissionError(
      "setup",
      `${subject} treats different spellings as one key, so yichus cannot create rows in it; remove the default for new keys and insert the rows yourself.`,
    );
  }
  return canStore;
}

function formatMissingIndex(
  names: readonly string[],
  indexes: readonly UniqueIndex[],
  table: string,
): string {
  const quote = (list: readonly string[]) => list.map((name) => quoteIdentifier(name)).join(", ");
  const subject = `The key ${names.length === 1 ? "column" : "columns"} ${quote(names)} of ${table}`;
  const partial = indexes.find(
    ({ columns, predicate }) => predicate !== null && columns.every((name) => names.includes(name)),
  );
  if (partial !== undefined) {
    return `${subject} cannot identify a row, because the key is unique only where ${partial.predicate}; use the primary key instead, and add that condition to the "conditions" of the rules.`;
  }
  const wider = indexes.find(
    ({ columns, predicate }) => predicate === null && names.every((name) => columns.includes(name)),
  )?.columns;
  if (wider === undefined) {
    return `${subject} may contain duplicates; use the primary key instead, or run: create unique index on ${table} (${quote(names)}).`;
  }
  return `${subject} cannot identify a row, because the unique key is (${quote(wider)}); pass --key-column ${wider.join(",")} (keyColumn) and write the keys in the rules as "${wider.join("/")}".`;
}
