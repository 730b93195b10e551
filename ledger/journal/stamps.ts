import type { Event, Events } from "@receipts/formats/ledger/events.ts";
import type { Clock, RandomBits } from "./uuidv7.ts";
import { seededBits, uuidv7Maker } from "./uuidv7.ts";

/** The source of journals' timestamps and ids. */
export type Stamps = {
  /** `2026-10-03T09:12:00.000Z` */
  readonly now: () => string;
  /** A UUID of version 7, later than all before. */
  readonly newId: () => string;
};

export function stampsFrom(clock: Clock, random: RandomBits): Stamps {
  return {
    now: () => new Date(clock()).toISOString(),
    newId: uuidv7Maker(clock, random),
  };
}

/**
 * Returns the stamps for each event of a file. A replay uses the event's time and seeds ids with the event's
 * id, so its journal ids do not depend on other events.
 */
export function stampsFor(events: Events, live: Stamps): (event: Event) => Stamps {
  const { replay } = events;
  if (replay === undefined) return () => live;
  return (event) =>
    stampsFrom(() => Date.parse(event.at), seededBits(`${replay.seed}/${event.id}`));
}
