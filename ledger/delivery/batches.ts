import type { Event } from "@receipts/formats/ledger/events.ts";

/**
 * The maximum number of events per transaction. Each event may lock another group, and with default settings a server
 * has about 6,000 locks for all its connections.
 */
const MAX_EVENTS_PER_BATCH = 250;

/**
 * Splits events into consecutive batches, each of which can be written in one transaction. Before migration 0018, the
 * relay reads the events of a transaction in id order. A new batch therefore starts whenever an event's id is lower
 * than that of the previous event with the same `getOrderKey` result.
 */
export function splitIntoBatches(
  events: readonly Event[],
  getOrderKey: (event: Event) => string,
): readonly (readonly Event[])[] {
  const batches: Event[][] = [];
  let lastIdByKey = new Map<string, string>();
  for (const event of events) {
    const batch = batches.at(-1);
    const previousId = lastIdByKey.get(getOrderKey(event)) ?? "";
    if (batch === undefined || batch.length === MAX_EVENTS_PER_BATCH || event.id < previousId) {
      batches.push([event]);
      lastIdByKey = new Map();
    } else {
      batch.push(event);
    }
    lastIdByKey.set(getOrderKey(event), event.id);
  }
  return batches;
}
