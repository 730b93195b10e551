import { RaceProblem } from "../common/problem.ts";
import { isServerError, type ObserverClient } from "./session.ts";

/** Returns the oids of the tables that `--ignore-table` names, and of their partitions. Throws if one does not exist. */
export async function readIgnoredTables(
  observer: ObserverClient,
  names: readonly string[] = [],
): Promise<ReadonlySet<number>> {
  const oids: number[] = [];
  for (const name of names) {
    const found = await observer
      .query<{ oids: number[] }>(
        `select oid || array(select relid::oid from pg_partition_tree(oid)) as oids
        from pg_class where oid = coalesce(to_regclass($1), to_regclass(quote_ident($1))) and relkind in ('r', 'p')`,
        [name],
      )
      .catch((error: unknown) => {
        // Before version 16, a name with invalid syntax is an error.
        if (!isServerError(error)) throw error;
      });
    if (found?.rows[0] === undefined) {
      throw new RaceProblem(
        `The ignored table "${name}" is not a table of the setup. Write its name as in SQL, with its schema if it has one, and with double quotes if it has capitals.`,
      );
    }
    oids.push(...found.rows[0].oids);
  }
  return new Set(oids);
}
