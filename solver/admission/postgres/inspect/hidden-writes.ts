import { assignsBalance } from "./balance-writes.ts";
import type { Changes } from "./changes.ts";
import type { TriggerEffects } from "./trigger-effects.ts";

/** Lists the balance table, which has this oid, with its partitions, children and parents. */
export function listFamily({ tables }: Changes, oid: string): Changes["tables"] {
  return tables.filter(({ root, foreignKey }) => root === oid && foreignKey === null);
}

/**
 * Describes a part of the user's SQL that could change a balance, if there is one: code that cannot be read, an assignment
 * in the table or a partition, or an update of a row whose trigger assigns it.
 */
export function findBalanceWriter(
  { oid, name }: { readonly oid: string; readonly name: string },
  changes: Changes,
  { editsBalance }: TriggerEffects,
): string | undefined {
  if (changes.opaque !== undefined) return changes.opaque;
  for (const table of listFamily(changes, oid)) {
    const column = { schema: table.schema, name: table.ownName, balance: { name } };
    const writers = changes.writers.filter(({ written }) => written.includes(table.oid));
    const assigning = writers.find(({ sql }) => assignsBalance(column, sql));
    if (assigning !== undefined) return assigning.label;
    if (editsBalance && writers.length > 0) return `a trigger on ${table.name}`;
  }
  return undefined;
}

/** Returns whether the user's SQL could delete a row of the balance table, and insert it again with another balance. */
export function mayReplaceRows(oid: string, changes: Changes): boolean {
  const family = listFamily(changes, oid).map((table) => table.oid);
  const writers = changes.writers.filter(({ written }) =>
    written.some((it) => family.includes(it)),
  );
  return [/\bdelete\b/i, /\binsert\b/i].every((verb) => writers.some(({ sql }) => verb.test(sql)));
}
