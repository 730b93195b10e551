import type { RaceLevel } from "@receipts/formats/solver/race.ts";
import { RaceProblem } from "../../common/problem.ts";
import { parseSchedule, type Schedule } from "../../scheduler/schedule.ts";
import { assertSameCalls } from "../../search/replay-fit.ts";

export type ReplayOptionContext = {
  /** The option's name in messages. */
  readonly label: string;
  readonly callNames: readonly string[];
  /** The isolation levels that the user has chosen, if any. */
  readonly levels: readonly RaceLevel["level"][] | undefined;
  /** For each option that does not apply to a single interleaving: whether it is given. */
  readonly otherOptions: Readonly<Record<string, boolean>>;
};

/** Reads the schedule of a replay. Throws if it is malformed or for other calls, or if another option contradicts it. */
export function readReplayOption(
  text: unknown,
  { label, callNames, levels, otherOptions }: ReplayOptionContext,
): Schedule {
  const conflicts = Object.keys(otherOptions).filter((name) => otherOptions[name]);
  if (conflicts.length > 0)
    throw new RaceProblem(
      `${label} runs one interleaving, and cannot be combined with ${conflicts.join(" or ")}. Remove one of them.`,
    );
  const parsed = parseSchedule(typeof text === "string" ? text : "");
  if (!parsed.ok) throw new RaceProblem(`${label}: ${JSON.stringify(text)} is ${parsed.error}`);
  const { level } = parsed.value;
  if (levels?.includes(level) === false)
    throw new RaceProblem(
      `${label}: the schedule is for ${level}, not for ${levels.join(" or ")}. Leave out the isolation level; the schedule includes it.`,
    );
  assertSameCalls(parsed.value, callNames);
  return parsed.value;
}
