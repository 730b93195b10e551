import type { Race } from "@receipts/formats/solver/race.ts";
import { getOutgoingSteps } from "@receipts/formats/solver/race-graph.ts";
import { resolveSteps, type StepChoices } from "./interleavings.ts";
import {
  getExampleInterleaving,
  getFirstInterleaving,
  getLevel,
  type RaceView,
} from "./race-view.ts";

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

type RaceAtLevel = { readonly view: RaceView; readonly level: number };

/** Returns the example of a variant. A fix shows the puzzle's failure, if it can take the same steps. */
export function findExample({ view, level }: RaceAtLevel, puzzle: RaceAtLevel): StepChoices {
  const { start, broken } = getLevel(view.race, level);
  const failure = getExampleInterleaving(puzzle.view, puzzle.level);
  const end = resolveSteps(view.race, start, failure)?.at(-1)?.nextNode;
  const isFix = view.race !== puzzle.view.race && broken === "0";
  return isFix && end !== undefined && getOutgoingSteps(view.race, end).length === 0
    ? failure
    : getExampleInterleaving(view, level);
}
