import type { Race } from "@receipts/formats/solver/race.ts";
import { getOutgoingSteps } from "@receipts/formats/solver/race-graph.ts";
import type { StepChoices } from "./interleavings.ts";
import { getFirstInterleaving, getLevel } from "./race-view.ts";

/** The turns that the reader has played, and whether they reached a verdict. */
export type Attempt = { readonly choices: StepChoices; readonly isFinished: boolean };

/**
 * Repeats an attempt with a fix or at another isolation level. Skips the turns of a transaction that is now blocked or
 * has ended. If the attempt reached a verdict, plays on to one.
 */
export function replayAttempt(attempt: Attempt, race: Race, level: number): StepChoices {
  const choices: number[] = [];
  let node = getLevel(race, level).start;
  for (const choice of attempt.choices) {
    const step = getOutgoingSteps(race, node).find((it) => it.participantIndex === choice);
    if (step === undefined) continue;
    choices.push(choice);
    node = step.nextNode;
  }
  return attempt.isFinished ? [...choices, ...getFirstInterleaving(race, node)] : choices;
}
