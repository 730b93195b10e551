import type { WritesPer } from "../../rules/rules.ts";
import type { QuerySession } from "../session.ts";
import { quoteIdentifier } from "./catalog.ts";
import type { BalanceTable } from "./table.ts";

/** What the catalog said, when the target was opened, about the code that runs with a write to the table. */
export type TableFacts = {
  /** The enabled user triggers on inserts and updates of the table, its partitions and its children. */
  readonly triggers: readonly string[];
  /** The constraints that read the balance column. */
  readonly constraints: readonly string[];
  /** The policies on inserts and updates. */
  readonly policies: readonly string[];
  /** The connection's `lock_timeout`, or 0 if it has none. */
  readonly lockTimeoutMs: number;
  /** False if the role may select only some columns. */
  readonly canReadSystemColumns: boolean;
};

/** In `tgtype`, 4 is the bit for INSERT and 16 the bit for UPDATE. */
const factsSql = `
with recursive family (oid) as (
  select to_regclass($1)::oid
  union select i.inhrelid from pg_inherits i join family on i.inhparent = family.oid)
select json_build_object(
  'triggers', array(
    select distinct t.tgname from pg_trigger t join family on t.tgrelid = family.oid
    where not t.tgisinternal and t.tgenabled <> 'D' and t.tgtype & 20 <> 0 order by 1),
  'constraints', array(
    select distinct c.conname from family
    join pg_attribute a on a.attrelid = family.oid and a.attname = $2
    join pg_constraint c on c.conrelid = a.attrelid and a.attnum = any(c.conkey) or c.contypid = a.atttypid
    where c.contype in ('c', 'f', 'u', 'x') order by 1),
  'policies', array(
    select polname from pg_policy
    where polrelid = r.oid and r.relrowsecurity and polcmd in ('*', 'a', 'w') order by 1),
  'lockTimeoutMs', (select setting::int from pg_settings where name = 'lock_timeout'),
  'canReadSystemColumns', has_table_privilege(r.oid, 'select')
)::text
from pg_class r where r.oid = to_regclass($1)`;

export async function readTableFacts(
  session: QuerySession,
  { sql, balance }: BalanceTable,
): Promise<TableFacts> {
  const [rows] = await session({ text: factsSql, values: [sql, balance.name] });
  return JSON.parse(rows?.[0]?.[0] ?? "");
}

/** Lists the triggers, constraints and policies that may see a batch's net change instead of each operation. */
export function listNetChangeObservers(
  facts: TableFacts,
  writesPer: WritesPer | undefined,
): readonly string[] {
  if (writesPer === "operation" && facts.triggers.length > 0) return [];
  const label = (kind: string, names: readonly string[]) =>
    names.map((name) => `${kind} ${quoteIdentifier(name)}`);
  return [
    // Without the field, a trigger sees each operation if it could tell the difference.
    ...label("trigger", writesPer === undefined ? [] : facts.triggers),
    ...label("constraint", facts.constraints),
    ...label("policy", facts.policies),
  ];
}

export function formatNetChangeNotice({ sql }: BalanceTable, observers: readonly string[]): string {
  return `Each row of ${sql} may be written only once per batch, so these may see a batch's net change, not each operation: ${observers.join(", ")}. Put limits in the rules, and history rows in "writes". To run triggers for each operation, see "Triggers and constraints" in the manual.`;
}
