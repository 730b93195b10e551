import type { Race } from "@receipts/formats/solver/race.ts";
import {
  getOutgoingSteps,
  type InterleavingCounts,
  type ResolvedStep,
} from "@receipts/formats/solver/race-graph.ts";

/** For each step of an interleaving, the index of the transaction that takes it. */
export type StepChoices = readonly number[];

/** Returns the steps for these choices, or undefined if a chosen transaction cannot run. */
export function resolveSteps(
  race: Race,
  start: number,
  choices: StepChoices,
): readonly ResolvedStep[] | undefined {
  const steps: ResolvedStep[] = [];
  for (const participantIndex of choices) {
    const step = getOutgoingSteps(race, steps.at(-1)?.nextNode ?? start).find(
      (candidate) => candidate.participantIndex === participantIndex,
    );
    if (step === undefined) return undefined;
    steps.push(step);
  }
  return steps;
}

/** Returns the interleaving in which the named transactions take the steps, or undefined if it is impossible or incomplete. */
export function findNamedInterleaving(
  race: Race,
  start: number,
  names: readonly string[],
): StepChoices | undefined {
  const choices = names.map((name) => race.transactions.indexOf(name));
  const end = resolveSteps(race, start, choices)?.at(-1)?.nextNode;
  return end !== undefined && getOutgoingSteps(race, end).length === 0 ? choices : undefined;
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
  remainingCounts: readonly InterleavingCounts[],
): InterleavingIndex {
  const countFrom = (node: number) => remainingCounts[node]?.total ?? 0n;
  return {
    getAt: (number) => {
      const choices: number[] = [];
      let [node, offset] = [start, number];
      for (
        let steps = getOutgoingSteps(race, node);
        steps.length > 0;
        steps = getOutgoingSteps(race, node)
      ) {
        const step = steps.find(({ nextNode }) => {
          if (offset < countFrom(nextNode)) return true;
          offset -= countFrom(nextNode);
          return false;
        });
        if (step === undefined) throw new Error(`there is no order ${number}`);
        choices.push(step.participantIndex);
        node = step.nextNode;
      }
      return choices;
    },
    findFirstWithPrefix: (choices) => {
      let [node, number] = [start, 0n];
      for (const participantIndex of choices) {
        for (const { participantIndex: stepParticipantIndex, nextNode } of getOutgoingSteps(
          race,
          node,
        )) {
          if (stepParticipantIndex === participantIndex) {
            node = nextNode;
            break;
          }
          number += countFrom(nextNode);
        }
      }
      return number;
    },
  };
}
