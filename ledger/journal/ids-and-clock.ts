import type { Event, EventsFile } from "@receipts/formats/ledger/events.ts";
import type { Clock, RandomBits } from "./uuidv7.ts";
import { createUuidv7Generator, seededBits } from "./uuidv7.ts";

/** The source of journals' timestamps and ids. */
export type IdsAndClock = {
  /** Returns the current time, such as `2026-10-03T09:12:00.000Z`. */
  readonly now: () => string;
  /** Returns a version 7 UUID that is greater than all earlier ones. */
  readonly newId: () => string;
};

export function createIdsAndClock(clock: Clock, random: RandomBits): IdsAndClock {
  return {
    now: () => new Date(clock()).toISOString(),
    newId: createUuidv7Generator(clock, random),
  };
}

/**
 * Returns a function that gives the id generator and clock for each event of a file. Normally that is `live`, the real
 * one. If the file has a replay seed, the clock returns the event's own time and the ids are seeded with the event's
 * id, so an event's journal ids do not depend on the other events.
 */
export function createIdsAndClockFactory(
  events: EventsFile,
  live: IdsAndClock,
): (event: Event) => IdsAndClock {
  const { replay } = events;
  if (replay === undefined) return () => live;
  return (event) =>
    createIdsAndClock(() => Date.parse(event.at), seededBits(`${replay.seed}/${event.id}`));
}
