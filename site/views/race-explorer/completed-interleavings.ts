import type { Race } from "@receipts/formats/solver/race.ts";
import {
  getOutgoingSteps,
  isBroken,
  type ResolvedStep,
} from "@receipts/formats/solver/race-graph.ts";

/** A statement that has completed. */
export type CompletedStep = ResolvedStep & {
  /** The indexes of the transactions that would have to wait for a lock at that moment. */
  readonly waiting: readonly number[];
};

export type CompletedInterleaving = {
  readonly steps: readonly CompletedStep[];
  /** Whether the interleaving violates a rule of the race. */
  readonly isBroken: boolean;
};

/**
 * Returns every interleaving in which the statements can complete at the race's first isolation level. Skips the steps
 * in which a statement only starts to wait for a lock, since they change nothing.
 */
export function listCompletedInterleavings(race: Race): readonly CompletedInterleaving[] {
  const interleavings: CompletedInterleaving[] = [];
  const visit = (node: number, steps: readonly CompletedStep[]): void => {
    const currentNode = race.nodes[node];
    if (currentNode !== undefined && !Array.isArray(currentNode)) {
      interleavings.push({ steps, isBroken: isBroken(currentNode) });
      return;
    }
    const possibleSteps = getOutgoingSteps(race, node);
    const waiting = possibleSteps
      .filter(({ isWaiting }) => isWaiting)
      .map(({ participantIndex }) => participantIndex);
    for (const step of possibleSteps) {
      if (!step.isWaiting) visit(step.nextNode, [...steps, { ...step, waiting }]);
    }
  };
  visit(getStartNode(race), []);
  return interleavings;
}

/** Returns whether each verdict depends only on the order in which statements finish, and not on when waits start. */
export function isIndependentOfWaitTiming(race: Race): boolean {
  const verdicts = new Map(
    listCompletedInterleavings(race).map((interleaving) => [
      interleaving.steps.map(({ participantIndex }) => participantIndex).join(" "),
      interleaving.isBroken,
    ]),
  );
  const matchesVerdicts = (node: number, finished: readonly number[]): boolean => {
    const currentNode = race.nodes[node];
    if (currentNode !== undefined && !Array.isArray(currentNode)) {
      return verdicts.get(finished.join(" ")) === isBroken(currentNode);
    }
    return getOutgoingSteps(race, node).every(({ responses, nextNode }) =>
      matchesVerdicts(nextNode, [
        ...finished,
        ...responses.map(({ participantIndex }) => participantIndex),
      ]),
    );
  };
  return matchesVerdicts(getStartNode(race), []);
}

function getStartNode({ levels }: Race): number {
  const [level] = levels;
  if (level === undefined) throw new Error("a race without a level");
  return level.start;
}

/**
 * Returns the index of the best example. Prefers failing interleavings, then those that commit more rows, then those
 * with fewer switches between transactions.
 */
export function findBestExampleIndex(interleavings: readonly CompletedInterleaving[]): number {
  const scores = interleavings.map(({ steps, isBroken }) => {
    // A step's `who` is the index of the transaction that takes it.
    const switches = steps.filter(
      ({ participantIndex }, index) =>
        index > 0 && participantIndex !== steps[index - 1]?.participantIndex,
    ).length;
    const rows = steps.at(-1)?.committed.reduce((sum, table) => sum + table.rows.length, 0) ?? 0;
    return (isBroken ? 1e6 : 0) + rows * 1e3 - switches;
  });
  return scores.indexOf(Math.max(...scores));
}
