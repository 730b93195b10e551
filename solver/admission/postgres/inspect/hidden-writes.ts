import { assignsBalance } from "./balance-writes.ts";
import type { Changes } from "./changes.ts";
import type { TriggerEffects } from "./trigger-effects.ts";

/** Lists the balance table, which has this oid, with its partitions, children and parents. */
export function listFamily({ tables }: Changes, oid: string): Changes["tables"] {
  return tables.filter(({ root, foreignKey }) => root === oid && foreignKey === null);
}

/**
 * Returns whether the user's SQL could change a balance: through code that cannot be read, by assigning it in the table
 * or a partition, or by updating a row whose trigger assigns it.
 */
export function mayChangeBalance(
  { oid, name }: { readonly oid: string; readonly name: string },
  changes: Changes,
  { editsBalance }: TriggerEffects,
): boolean {
  if (changes.opaque !== undefined) return true;
  return listFamily(changes, oid).some((table) => {
    const column = { schema: table.schema, name: table.ownName, balance: { name } };
    return changes.writers.some(
      ({ sql, written }) =>
        written.includes(table.oid) && (editsBalance || assignsBalance(column, sql)),
    );
  });
}

/** Returns whether the user's SQL could delete a row of the balance table, and insert it again with another balance. */
export function mayReplaceRows(oid: string, changes: Changes): boolean {
  const family = listFamily(changes, oid).map((table) => table.oid);
  const writers = changes.writers.filter(({ written }) =>
    written.some((it) => family.includes(it)),
  );
  return [/\bdelete\b/i, /\binsert\b/i].every((verb) => writers.some(({ sql }) => verb.test(sql)));
}
