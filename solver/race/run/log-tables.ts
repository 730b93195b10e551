import { RaceProblem } from "../problem.ts";
import { isFromServer, type Observer } from "./session.ts";

type Found = { readonly oids: readonly number[]; readonly key: string | null };

/**
 * Returns the oids of the declared log tables and of their sequences. Throws when two inserts into such a table
 * could conflict, since their order then matters.
 */
export async function readLogTables(
  observer: Observer,
  names: readonly string[],
): Promise<ReadonlySet<number>> {
  const oids = new Set<number>();
  for (const name of names) {
    const found = await find(observer, name);
    if (found === undefined) {
      throw new RaceProblem(
        `The log table "${name}" is not an ordinary table of the setup. Check its name, and add its schema if it has one.`,
      );
    }
    if (found.key !== null) {
      throw new RaceProblem(
        `"${name}" cannot be a log table: two inserts can conflict on ${found.key}. Remove it from the log tables.`,
      );
    }
    for (const oid of found.oids) oids.add(oid);
  }
  return oids;
}

/** A unique key is harmless if a sequence or a random UUID fills one of its columns. */
async function find(observer: Observer, name: string): Promise<Found | undefined> {
  try {
    const { rows } = await observer.query<Found>(
      `select c.oid || array(select objid from pg_depend join pg_class s on s.oid = objid
          where classid = 'pg_class'::regclass and refobjid = c.oid and s.relkind = 'S') as oids,
        (select min(indexrelid::regclass::text) from pg_index
          where indrelid = c.oid and (indisexclusion or indisunique and not exists (
            select from pg_attribute left join pg_attrdef on adrelid = attrelid and adnum = attnum
            where attrelid = c.oid and attnum = any (indkey[0:indnkeyatts - 1])
              and (attidentity <> '' or pg_get_expr(adbin, adrelid) ~ 'nextval\\(|uuid\\w*\\(')))) as key
      from pg_class c where c.oid = to_regclass($1) and relkind = 'r'`,
      [name],
    );
    return rows[0];
  } catch (error) {
    // Before version 16, a name with invalid syntax is an error.
    if (isFromServer(error)) return undefined;
    throw error;
  }
}
