import type { Race } from "@receipts/formats/solver/race.ts";
import { getOutgoingSteps } from "@receipts/formats/solver/race-graph.ts";
import type { StepChoices } from "./interleavings.ts";
import {
  getExampleInterleaving,
  getFirstInterleaving,
  getLevel,
  type RaceState,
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

/** Returns the state in which a board opens: a puzzle is unsolved, and any other board shows its finished example. */
export function getOpeningState({ view, level }: RaceAtLevel, isPuzzle: boolean): RaceState {
  const choices = isPuzzle ? [] : getExampleInterleaving(view, level);
  return { level, choices, tried: new Set(), isRevealed: !isPuzzle };
}

/**
 * Returns the turns to replay as the example of a variant. A variant that prevents the failure of the board's first
 * one gets the turns of that failure, to show what it does about them.
 */
export function findExample(variant: RaceAtLevel, first: RaceAtLevel): StepChoices {
  const { view, level } = canFail(first) && !canFail(variant) ? first : variant;
  return getExampleInterleaving(view, level);
}

function canFail({ view, level }: RaceAtLevel): boolean {
  return getLevel(view.race, level).broken !== "0";
}
