import type { Event } from "@receipts/formats/ledger/events.ts";

/**
 * How many events share a transaction. Each may take the lock of another group, and with its usual settings a
 * server has some 6,000 locks for all its connections.
 */
const EVENTS_MAX = 250;

/**
 * Splits events into consecutive batches that may share a transaction. A relay reads a transaction's events in
 * id order, so ids must ascend among the events of a batch with the same `about` key.
 */
export function batchesOf(
  events: readonly Event[],
  about: (event: Event) => string,
): readonly (readonly Event[])[] {
  const batches: Event[][] = [];
  let last = new Map<string, string>();
  for (const event of events) {
    const batch = batches.at(-1);
    const before = last.get(about(event)) ?? "";
    if (batch === undefined || batch.length === EVENTS_MAX || event.id < before) {
      batches.push([event]);
      last = new Map();
    } else {
      batch.push(event);
    }
    last.set(about(event), event.id);
  }
  return batches;
}
