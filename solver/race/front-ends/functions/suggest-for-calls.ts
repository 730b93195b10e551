import type { Race } from "@receipts/formats/solver/race.ts";
import { RaceProblem } from "../../common/problem.ts";
import { type SuggestOptions, suggestFixes } from "../../drivers/suggest/suggest-fixes.ts";
import { raceCalls } from "./race-calls.ts";
import type { RaceOptions } from "./types.ts";

/** Returns the text that the option `suggest` adds to the message of a failed `expectNoRace`. */
export async function suggestForCalls(
  directory: string,
  race: Race,
  options: RaceOptions,
  report: Pick<SuggestOptions, "width" | "sources">,
): Promise<string> {
  const rerun: SuggestOptions["rerun"] = async (isolation, interceptor) => {
    const request = { ...options, isolation, first: true, mode: { interceptor } };
    const result = await raceCalls(directory, request);
    if (result.silentCallError !== undefined) throw new RaceProblem(result.silentCallError);
    return { race: result.race, notes: result.unexploredNotes };
  };
  const parts: string[] = [];
  const print = (text: string) => void parts.push(text);
  await suggestFixes(race, { ...report, rerun, print, isStrict: options.strict === true });
  return parts.join("");
}
