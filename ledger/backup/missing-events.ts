import type { Session } from "../store/database.ts";
import { getText } from "../store/row.ts";
import type { Problem } from "../types.ts";

// If a change repeated a recorded event that was still undelivered, releases up to 0.14.0 wrote its journals under an
// id that is not in the outbox. The missing event is a copy of the recorded one.

/**
 * Selects the missing outbox rows. Each has its original's position, so that no consumer receives it after a later
 * version. docs/upgrading.md has the same query.
 */
const missingEventsQuery = `
  select copy.*
  from (
    select distinct on (event_id) event_id, group_id, idempotency_key from journals
    where not exists (select from outbox where event_id = journals.event_id)
    order by event_id, sequence desc
  ) as j
  join outbox as o on o.group_id = j.group_id and j.idempotency_key = concat(
    split_part(o.event_type, '.', 1), ':',
    o.payload ->> 'expense', o.payload ->> 'settlement', o.payload ->> 'writeOff', o.payload ->> 'exchange',
    ':v' || (o.payload ->> 'version'), case when o.event_type ~ 'deleted|reversed' then ':reversal' end)
  cross join jsonb_populate_record(o, jsonb_build_object(
    'event_id', j.event_id, 'payload', o.payload || jsonb_build_object('id', j.event_id))) as copy
  where o.event_id in (
    select event_id from expense_versions
    union all select event_id from settlements union all select event_id from settlement_reversals
    union all select event_id from write_offs union all select event_id from write_off_reversals
    union all select event_id from exchanges union all select event_id from exchange_reversals)`;

export function isMissingEvent({ code }: Problem): boolean {
  return code === "eventlessJournals";
}

/** Inserts the missing events that have a recorded original, and lists them. The caller must verify the result. */
export async function rebuildMissingEvents(session: Session): Promise<readonly Problem[]> {
  const rows = await session.query(`
    with rebuilt as (insert into outbox ${missingEventsQuery} returning event_id, group_id, event_type)
    select event_id::text as event, event_type as type, coalesce(name, group_id::text) as "group", max(sequence)::text as number
    from rebuilt join journals using (event_id, group_id) left join groups using (group_id)
    group by event_id, event_type, group_id, name
    order by group_id, max(sequence)`);
  return rows.map((row) => ({
    code: "eventlessJournals",
    message: `event ${getText(row, "event")} (${getText(row, "type")}), for entry ${getText(row, "number")} of ${getText(row, "group")}`,
    place: getText(row, "event"),
  }));
}
