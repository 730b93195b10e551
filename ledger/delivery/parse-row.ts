import { type Event, eventSchema } from "@receipts/formats/ledger/events.ts";
import { failure, type Result, success } from "@receipts/formats/result.ts";
import type { OutboxRow } from "./outbox.ts";
import type { RowProblem } from "./park-reason.ts";

/** Parses a payload. Returns undefined unless it is a valid event. */
export function parseEventPayload(payload: string, schema = eventSchema): Event | undefined {
  const decoded = schema.safeParse(JSON.parse(payload));
  return decoded.success ? decoded.data : undefined;
}

/** Returns a row's event. Its id and group must be those of the row, or its journals would lack an event. */
export function parseOutboxRow(row: OutboxRow): Result<Event, RowProblem> {
  const event = parseEventPayload(row.payload);
  if (event === undefined) return failure("unreadable");
  if (event.id !== row.event) return failure("id_mismatch");
  return event.group === row.group ? success(event) : failure("group_mismatch");
}
