import { RaceProblem } from "../common/problem.ts";
import { isServerError, type ObserverClient } from "./session.ts";

type LogTableRow = { readonly oids: readonly number[]; readonly key: string | null };

/**
 * Returns the oids of the log tables (tables whose row order the user has declared irrelevant) and of their sequences.
 * Throws if two inserts into such a table could conflict, since their order then matters.
 */
export async function readLogTables(
  observer: ObserverClient,
  names: readonly string[],
): Promise<ReadonlySet<number>> {
  const oids = new Set<number>();
  for (const name of names) {
    const table = await findLogTable(observer, name);
    if (table === undefined) {
      throw new RaceProblem(
        `The log table "${name}" is not an ordinary table of the setup. Check its name, and add its schema if it has one.`,
      );
    }
    if (table.key !== null) {
      throw new RaceProblem(
        `"${name}" cannot be a log table: two inserts can conflict on ${table.key}. Remove it from the log tables.`,
      );
    }
    for (const oid of table.oids) oids.add(oid);
  }
  return oids;
}

/**
 * Looks up a log table and any key on which inserts can conflict. A unique key is harmless if a sequence or a random
 * UUID fills one of its columns.
 */
async function findLogTable(
  observer: ObserverClient,
  name: string,
): Promise<LogTableRow | undefined> {
  try {
    const { rows } = await observer.query<LogTableRow>(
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
    if (isServerError(error)) return undefined;
    throw error;
  }
}
