import type { RaceLevel } from "@receipts/formats/solver/race.ts";
import { runsMaxDefault } from "../common/limits.ts";
import { readReplayOption } from "../drivers/replay/replay-options.ts";
import type { Schedule } from "../scheduler/schedule.ts";
import type { RaceInput } from "./race-input.ts";

/** The flags that need a whole race, and therefore contradict `--replay`. */
const wholeRaceFlags = ["first", "preemptions", "suggest", "result", "report", "expect"] as const;

type ReplayFlags = {
  readonly replay?: string | undefined;
  readonly levels: readonly RaceLevel["level"][] | undefined;
  readonly runs: number;
  readonly format: "text" | "json";
} & { readonly [Flag in (typeof wholeRaceFlags)[number]]?: unknown };

/** Returns the schedule of `--replay`, if it is given. Throws if it cannot be used. */
export function readReplayFlag(flags: ReplayFlags, input: RaceInput): Schedule | undefined {
  if (flags.replay === undefined) return undefined;
  const calls = "file" in input ? input.file.transactions : input.settings.calls;
  const isGiven = (value: unknown) => value !== undefined && value !== false;
  return readReplayOption(flags.replay, {
    label: "--replay",
    callNames: calls.map(({ name }) => name),
    levels: flags.levels,
    otherOptions: {
      ...Object.fromEntries(wholeRaceFlags.map((name) => [`--${name}`, isGiven(flags[name])])),
      "--runs": flags.runs !== runsMaxDefault,
      "--format json": flags.format === "json",
    },
  });
}
