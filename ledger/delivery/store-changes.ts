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
  // These inserts run in no defined order. Foreign keys are checked after all of them, and one insert has all outbox
  // rows, which are therefore numbered in the order of the list.
  const inserts = buildInserts(rows).map(({ table, ...insert }) => {
    const ending = table === "outbox" ? "on conflict (event_id) do nothing returning event_id" : "";
    return `new_${table} as (${include(insert)} ${ending})`;
  });
  inserts.push(`new_deliveries as (${include(buildAcknowledgement(acknowledged))})`);
  const offered = rows.filter(({ table }) => table === "outbox").map(({ event }) => event);
  const stored =
    offered.length === 0 ? "null" : "(select string_agg(event_id::text, ' ') from new_outbox)";
  const hasUsedKey =
    journals.length === 0 ? "false" : `exists (${include(buildAppendQuery(journals))})`;
  const row = getOnlyRow(
    await session.query(
      `with ${inserts.join(",\n")}
       select coalesce(${stored}, '') as stored, ${hasUsedKey} as has_used_key`,
      values,
    ),
  );
  const storedIds = new Set(getText(row, "stored").split(" "));
  return [
    ...offered.filter((id) => !storedIds.has(id)),
    ...(getBoolean(row, "has_used_key") ? journals.map(({ draft }) => draft.event) : []),
  ];
}
