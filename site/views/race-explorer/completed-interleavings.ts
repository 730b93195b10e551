import type { Race } from "@receipts/formats/solver/race.ts";
import { getStepsAt, isBroken, type ResolvedStep } from "@receipts/formats/solver/race-walk.ts";

/** A statement that has completed. */
export type CompletedStep = ResolvedStep & {
  /** The indexes of the transactions that would have to wait for a lock at that moment. */
  readonly waiting: readonly number[];
};

export type CompletedInterleaving = {
  readonly steps: readonly CompletedStep[];
  readonly isBroken: boolean;
};

/**
 * Returns every order in which the statements can complete at the race's first isolation level. Skips steps that only
 * start a wait, since they change nothing.
 */
export function listCompletedInterleavings(race: Race): readonly CompletedInterleaving[] {
  const interleavings: CompletedInterleaving[] = [];
  const visit = (node: number, steps: readonly CompletedStep[]): void => {
    const currentNode = race.nodes[node];
    if (currentNode !== undefined && !Array.isArray(currentNode)) {
      interleavings.push({ steps, isBroken: isBroken(currentNode) });
      return;
    }
    const moves = getStepsAt(race, node);
    const waiting = moves
      .filter(({ waits }) => waits)
      .map(({ who: participantIndex }) => participantIndex);
    for (const move of moves) {
      if (!move.waits) visit(move.next, [...steps, { ...move, waiting }]);
    }
  };
  visit(getStartNode(race), []);
  return interleavings;
}

/** Returns whether each verdict depends only on the order in which statements finish, and not on when waits start. */
export function isIndependentOfWaitTiming(race: Race): boolean {
  const verdicts = new Map(
    listCompletedInterleavings(race).map((interleaving) => [
      interleaving.steps.map(({ who: participantIndex }) => participantIndex).join(" "),
      interleaving.isBroken,
    ]),
  );
  const matchesVerdicts = (node: number, finished: readonly number[]): boolean => {
    const currentNode = race.nodes[node];
    if (currentNode !== undefined && !Array.isArray(currentNode)) {
      return verdicts.get(finished.join(" ")) === isBroken(currentNode);
    }
    return getStepsAt(race, node).every(({ answers, next }) =>
      matchesVerdicts(next, [
        ...finished,
        ...answers.map(({ who: participantIndex }) => participantIndex),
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
 * Returns the index of the best example. Prefers failing interleavings, then more rows, then fewer switches between
 * transactions.
 */
export function findBestExampleIndex(interleavings: readonly CompletedInterleaving[]): number {
  const scores = interleavings.map(({ steps, isBroken }) => {
    const switches = steps.filter(
      ({ who: participantIndex }, index) => index > 0 && participantIndex !== steps[index - 1]?.who,
    ).length;
    const rows = steps.at(-1)?.committed.reduce((sum, table) => sum + table.rows.length, 0) ?? 0;
    return (isBroken ? 1e6 : 0) + rows * 1e3 - switches;
  });
  return scores.indexOf(Math.max(...scores));
}
