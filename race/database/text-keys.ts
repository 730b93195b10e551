import type { IdDomain } from "./id-domains.ts";
import { firstUserOid } from "./object-ids.ts";
import type { ObserverClient } from "./session.ts";

/** Maps each primary key of one text column to the columns that hold its values, all in the format of `toColumnKey`. */
export type TextKeys = ReadonlyMap<string, ReadonlySet<string>>;

export async function readTextKeys(
  observer: ObserverClient,
  idDomains: readonly IdDomain[],
): Promise<TextKeys> {
  const { rows } = await observer.query<{ key: string }>(`
    select attrelid || ' ' || attnum as key from pg_constraint
      join pg_attribute on attrelid = conrelid and conkey = array[attnum]
      join pg_type t on t.oid = atttypid
    where conrelid >= ${firstUserOid} and contype = 'p' and typcategory = 'S'`);
  return new Map(
    rows.map(({ key }) => [
      key,
      idDomains.find(({ columns }) => columns.has(key))?.columns ?? new Set([key]),
    ]),
  );
}
