import type { Race } from "@receipts/formats/solver/race.ts";
import {
  getStepsAt,
  type InterleavingCounts,
  type ResolvedStep,
} from "@receipts/formats/solver/race-walk.ts";

/** The index of the transaction that runs in each step. */
export type StepChoices = readonly number[];

/** Returns the steps for these choices, or undefined if a chosen transaction cannot run. */
export function resolveSteps(
  race: Race,
  start: number,
  choices: StepChoices,
): readonly ResolvedStep[] | undefined {
  const steps: ResolvedStep[] = [];
  for (const participantIndex of choices) {
    const step = getStepsAt(race, steps.at(-1)?.next ?? start).find(
      (candidate) => candidate.who === participantIndex,
    );
    if (step === undefined) return undefined;
    steps.push(step);
  }
  return steps;
}

/**
 * Numbers the complete interleavings of an isolation level from 0, in depth-first order, starting with those in which
 * the first transaction goes first.
 */
export type InterleavingIndex = {
  readonly getAt: (number: bigint) => StepChoices;
  /** Returns the number of the first interleaving that begins with these choices. */
  readonly findFirstWithPrefix: (choices: StepChoices) => bigint;
};

export function indexInterleavings(
  race: Race,
  start: number,
  remaining: readonly InterleavingCounts[],
): InterleavingIndex {
  const countFrom = (node: number) => remaining[node]?.all ?? 0n;
  return {
    getAt: (number) => {
      const choices: number[] = [];
      let [node, offset] = [start, number];
      for (let steps = getStepsAt(race, node); steps.length > 0; steps = getStepsAt(race, node)) {
        const step = steps.find(({ next }) => {
          if (offset < countFrom(next)) return true;
          offset -= countFrom(next);
          return false;
        });
        if (step === undefined) throw new Error(`there is no order ${number}`);
        choices.push(step.who);
        node = step.next;
      }
      return choices;
    },
    findFirstWithPrefix: (choices) => {
      let [node, number] = [start, 0n];
      for (const participantIndex of choices) {
        for (const { who: other, next } of getStepsAt(race, node)) {
          if (other === participantIndex) {
            node = next;
            break;
          }
          number += countFrom(next);
        }
      }
      return number;
    },
  };
}
