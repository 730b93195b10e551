import { getCommittedTables, walkInterleaving } from "@receipts/formats/solver/race-graph.ts";
import { RaceProblem } from "../../common/problem.ts";
import type { RaceResult } from "../../result/race-result.ts";
import { listSteps } from "../../result/text/collapse-steps.ts";
import { renderLanes } from "../../result/text/lanes.ts";
import { renderFinalState } from "../../result/text/state.ts";
import { formatOutcomeSummary, renderNotes } from "../../result/text/text.ts";
import { findFirstFailure } from "../../result/verdict.ts";

export const oneInterleavingNote =
  "A replay checks one interleaving only. Run the race without the schedule to check all of them.";

export type ReplayReport = { readonly isPassing: boolean; readonly text: string };

/** Renders the verdict of a replay, with all of its steps. Throws if the replay did not reach its end. */
export function reportReplay(race: RaceResult, width: number, isStrict = false): ReplayReport {
  const [level] = race.levels;
  const outcome = level?.outcomes[0];
  if (outcome === undefined || level?.undecidedCode !== "replayed")
    throw new RaceProblem(
      `The replay did not finish: ${level?.undecided}${renderNotes(level?.notes ?? [])}`.trimEnd(),
    );
  const isPassing = findFirstFailure(race, isStrict) === undefined;
  const steps = walkInterleaving(race, level.start, outcome.clearest);
  const verdict = isPassing ? "passes; no other interleaving was checked" : "fails";
  const text = `The replayed interleaving of ${race.transactions.join(" and ")} at ${level.level} ${verdict}
  ${formatOutcomeSummary(race, outcome)}

${renderLanes(listSteps(steps), race.transactions, width)}
Final state:
${renderFinalState(getCommittedTables(race, race.initial), steps.at(-1)?.committed ?? [])}`;
  const notes = [...(level.notes ?? []), ...(isPassing ? [oneInterleavingNote] : [])];
  return { isPassing, text: `${text}${renderNotes(notes)}` };
}
