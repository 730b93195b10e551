import { readReplayOption } from "../../drivers/replay/replay-options.ts";
import { oneInterleavingNote, reportReplay } from "../../drivers/replay/replay-report.ts";
import { createFailureError } from "./failure-error.ts";
import { raceCalls } from "./race-calls.ts";
import type { RaceOptions, RaceSummary } from "./types.ts";

/** The options that need a whole race, and therefore contradict `replay`. */
const wholeRaceOptions = ["first", "runs", "preemptions", "suggest"];

/** Runs the interleaving of the option `replay`. Throws if it fails, or if the schedule does not fit the calls. */
export async function replayCalls(
  directory: string,
  options: RaceOptions,
  width: number,
): Promise<RaceSummary> {
  const isGiven = (name: string) => ![undefined, false].includes(Reflect.get(options, name));
  const schedule = readReplayOption(options.replay, {
    label: "The option replay",
    callNames: Object.keys(options.calls),
    levels: options.isolation && [options.isolation],
    otherOptions: Object.fromEntries(wholeRaceOptions.map((name) => [name, isGiven(name)])),
  });
  const { race, notes } = await raceCalls(directory, {
    ...options,
    isolation: schedule.level,
    mode: { replay: { schedule, print } },
  });
  const { isPassing, text } = reportReplay(race, width, options.strict);
  if (!isPassing) throw createFailureError([text, ...notes].join("\n"));
  print(`yichus: ${text}`);
  return { orders: "1", runs: 1, notes: [oneInterleavingNote] };
}

function print(text: string): void {
  // biome-ignore lint/suspicious/noConsole: test runners show the console beside the test that wrote to it.
  console.warn(text.trimEnd());
}
