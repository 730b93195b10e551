import { buildAppendQuery, type DraftWithId } from "../journal/append-all.ts";
import { shiftParameters } from "../store/combine-reads.ts";
import type { Session, SqlParameter, Statement } from "../store/database.ts";
import { getBoolean, getOnlyRow, getText } from "../store/row.ts";
import { type Acknowledgement, buildAcknowledgement } from "./deliver.ts";
import { buildInserts, type EncodedRow } from "./write-event-rows.ts";

/** What a write has decided to store. */
export type Changes = {
  readonly rows: readonly EncodedRow[];
  readonly acknowledged: readonly Acknowledgement[];
  /** Their keys must be unused, and they must overflow no balance. */
  readonly journals: readonly DraftWithId[];
};

export const NO_CHANGES: Changes = { rows: [], acknowledged: [], journals: [] };

/**
 * Stores changes with one statement. Returns the ids of the events whose outbox row or journal was left out, because
 * another transaction had stored one with the same key. The caller must roll back, unless it expects that.
 */
export async function storeChanges(
  session: Session,
  { rows, acknowledged, journals }: Changes,
): Promise<readonly string[]> {
  if (rows.length + acknowledged.length + journals.length === 0) return [];
  const values: SqlParameter[] = [];
  const include = ({ sql, parameters }: Statement) => {
    const shifted = shiftParameters(sql, values.length);
    values.push(...parameters);
    return shifted;
  };
  // One insert has all outbox rows, which are therefore numbered in the order of the list.
  const statements = [
    ...buildInserts(rows),
    { table: "deliveries", ...buildAcknowledgement(acknowledged) },
  ];
  const inserts = statements.map(({ table, ...insert }) => {
    const ending =
      table === "outbox" ? "on conflict (event_id) do nothing returning event_id" : "returning 1";
    return `new_${table} as (${include(insert)} ${ending})`;
  });
  // An insert runs when its result is first read. CASE reads the counts before the append, so that an application's
  // trigger on the journals finds the event's other rows.
  const counts = statements.map(({ table }) => `(select count(*) from new_${table})`);
  const offered = rows.filter(({ table }) => table === "outbox").map(({ event }) => event);
  const stored =
    offered.length === 0 ? "null" : "(select string_agg(event_id::text, ' ') from new_outbox)";
  const hasUsedKey =
    journals.length === 0 ? "false" : `exists (${include(buildAppendQuery(journals))})`;
  const row = getOnlyRow(
    await session.query(
      `with ${inserts.join(",\n")}
       select case when ${counts.join(" + ")} >= 0 then ${hasUsedKey} end as has_used_key,
         coalesce(${stored}, '') as stored`,
      values,
    ),
  );
  const storedIds = new Set(getText(row, "stored").split(" "));
  return [
    ...offered.filter((id) => !storedIds.has(id)),
    ...(getBoolean(row, "has_used_key") ? journals.map(({ draft }) => draft.event) : []),
  ];
}
