import { readDay } from "../verbs/read-day.ts";
import { orCannotRun } from "./output.ts";
import type { World } from "./world.ts";

/** Reads a date relative to the user's local day rather than the day in UTC. The default is that day. */
export function localDay({ person }: World, date: string | undefined): string | undefined {
  return person === undefined ? date : orCannotRun(readDay(date, { today: person.today() }));
}
