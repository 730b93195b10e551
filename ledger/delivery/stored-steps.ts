import type { Event } from "@receipts/formats/ledger/events.ts";
import { createsPostings } from "../journal/build-postings.ts";
import { shiftParameters } from "../store/combine-reads.ts";
import type { Row, Session } from "../store/database.ts";
import { getBoolean, getInt, getText, getTextOrNull } from "../store/row.ts";
import { getJournalKeys } from "./consume.ts";
import { getSubjectId, getSubjectPosition } from "./event.ts";
import { parseEventPayload } from "./parse-row.ts";

/** A row in the application's tables. It has no reservation if its event was dropped, or if it has no event. */
type RecordedStep = {
  readonly subject: string;
  readonly group: string;
  readonly position: number;
  readonly reservation?: { readonly id: string; readonly isReversal: boolean };
};

/** A part of the query, and the array that is its only parameter. */
type Lookup = { readonly sql: string; readonly keys: readonly string[] };

/**
 * The kinds of entry other than expenses: `settlement`, `write_off` and `exchange`. Each is the prefix of its event
 * types, and of the names of its tables.
 */
type MovementType<Type = Event["type"]> = Type extends `${infer Prefix}.recorded` ? Prefix : never;

const MOVEMENT_TYPES = Object.values({
  settlement: "settlement",
  write_off: "write_off",
  exchange: "exchange",
} satisfies { readonly [Type in MovementType]: Type });

/**
 * Reads the history of these events' subjects with one query: their rows in the application's tables, and the events
 * that have the journals at the position of each correction, and at the position before it.
 */
export async function readStoredSteps(
  session: Session,
  events: readonly Event[],
): Promise<{ readonly recorded: readonly RecordedStep[]; readonly delivered: readonly Event[] }> {
  // A table is queried only if these events need it, because an older ledger may lack it.
  const lookups = [
    selectExpenses(events),
    ...MOVEMENT_TYPES.map((name) => selectMovements(events, name)),
    selectDeliveredEvents(events.filter((event) => getSubjectPosition(event) > 1)),
  ].filter(({ keys }) => keys.length > 0);
  if (lookups.length === 0) return { recorded: [], delivered: [] };
  const queries = lookups.map(({ sql }, index) => shiftParameters(sql, index));
  const rows = await session.query(
    `${queries.join(UNION)}\n     order by subject, place, payload`,
    lookups.map(({ keys }) => [...new Set(keys)]),
  );
  return {
    recorded: rows.filter((row) => row["subject"] !== null).map(toRecordedStep),
    delivered: toEvents(rows),
  };
}

/** Reads the events that have the journals of these ones. */
export async function readDeliveredEvents(
  session: Session,
  events: readonly Event[],
): Promise<readonly Event[]> {
  if (events.length === 0) return [];
  const { sql, keys } = selectDeliveredEvents(events);
  return toEvents(await session.query(`select payload from (${sql}) as delivered`, [keys]));
}

const UNION = "\n     union all\n     ";

const STEP_COLUMNS = `
       group_id::text as "group", step.event_id::text as event,
       exists (select from dropped_events where event_id = step.event_id offset 0) as dropped, null::text as payload`;

function selectExpenses(events: readonly Event[]): Lookup {
  return {
    sql: `select 'expense:' || expense_id as subject, coalesce(version, 0) as place, deleted,${STEP_COLUMNS}
     from expenses left join expense_versions as step using (expense_id)
     where expense_id = any($1::uuid[])`,
    keys: events.flatMap((event) => ("expense" in event ? [event.expense] : [])),
  };
}

function selectMovements(events: readonly Event[], name: MovementType): Lookup {
  const matching = events.filter((event) => event.type.startsWith(`${name}.`));
  const select = (place: number, tables: string) =>
    `select '${name}:' || ${name}_id as subject, ${place} as place, ${place > 1} as deleted,${STEP_COLUMNS}
     from ${tables} where ${name}_id = any($1::uuid[])`;
  const queries = [select(1, `${name}s as step`)];
  // An older ledger has write-offs but no table for their reversals.
  if (!matching.every(createsPostings))
    queries.push(select(2, `${name}_reversals as step join ${name}s using (${name}_id)`));
  return { sql: queries.join(UNION), keys: matching.map(getSubjectId) };
}

function selectDeliveredEvents(events: readonly Event[]): Lookup {
  return {
    sql: `select null, null, null, null, null, null, (select payload::text from outbox where event_id = j.event_id)
     from journals as j where idempotency_key = any($1::text[])`,
    keys: events.flatMap(getJournalKeys),
  };
}

function toEvents(rows: readonly Row[]): readonly Event[] {
  const payloads = rows.flatMap((row) => getTextOrNull(row, "payload") ?? []);
  return payloads.flatMap((payload) => parseEventPayload(payload) ?? []);
}

function toRecordedStep(row: Row): RecordedStep {
  const step = {
    subject: getText(row, "subject"),
    group: getText(row, "group"),
    position: getInt(row, "place"),
  };
  const id = getTextOrNull(row, "event");
  if (id === null || getBoolean(row, "dropped")) return step;
  return { ...step, reservation: { id, isReversal: getBoolean(row, "deleted") } };
}
