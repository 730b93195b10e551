import type { QuerySession } from "../session.ts";
import { mentions, traceCode } from "../table/user-code.ts";
import { type Changes, mayWrite } from "./changes.ts";
import { mayEditColumn } from "./row-edits.ts";

/** What the triggers on the balance table can do with a balance. */
export type TriggerEffects = {
  /** Whether one of them could tell a batch's net change from the change by each operation. */
  readonly observesOperations: boolean;
  /** Whether one of them could assign the balance of a row that is being written. */
  readonly editsBalance: boolean;
};

type BalanceColumn = {
  /** The oid of the table. */
  readonly oid: string;
  readonly name: string;
  /** Whether yichus inserts rows. */
  readonly createsRows: boolean;
};

const notifyPattern = /\b(?:pg_)?notify\b/i;

/** Examines each trigger with the functions that it calls. Only one like a trigger for `updated_at` has no effects. */
export async function findTriggerEffects(
  session: QuerySession,
  { oid, name, createsRows }: BalanceColumn,
  { tables }: Changes,
): Promise<TriggerEffects> {
  const triggers = tables.flatMap((table) => (table.root === oid ? table.triggers : []));
  // Each partition has a copy of its parent's triggers.
  const distinct = new Map(triggers.map((trigger) => [JSON.stringify(trigger), trigger]));
  let [observesOperations, editsBalance] = [false, false];
  for (const { canEditRow, isOnUpdate, isOnInsert, call, sql } of distinct.values()) {
    const { functions, opaque } = await traceCode(session, call);
    const code = [call, ...functions.map(({ definition }) => definition)].join("\n");
    const usesBalance = opaque !== undefined || mentions(code, name);
    const writes = functions.some(mayWrite) || notifyPattern.test(code);
    const fires = isOnUpdate || (isOnInsert && createsRows);
    observesOperations ||= fires && (!canEditRow || usesBalance || writes);
    editsBalance ||= canEditRow && isOnUpdate && (opaque !== undefined || mayEditColumn(sql, name));
  }
  return { observesOperations, editsBalance };
}
