import type { Race } from "@receipts/formats/solver/race.ts";
import { isBroken, turnsAt, type WalkedTurn } from "@receipts/formats/solver/race-walk.ts";

/** A statement that came to its end. */
export type FinishedStep = WalkedTurn & {
  /** The indexes of the transactions that would have to wait for a lock at that moment. */
  readonly waiting: readonly number[];
};

export type FinishedOrder = {
  readonly steps: readonly FinishedStep[];
  readonly isBroken: boolean;
};

/**
 * Returns the orders in which statements can finish at the race's first level. Skips turns that only start a
 * wait, since they change nothing.
 */
export function finishedOrders(race: Race): readonly FinishedOrder[] {
  const orders: FinishedOrder[] = [];
  const goOn = (node: number, steps: readonly FinishedStep[]): void => {
    const end = race.nodes[node];
    if (end !== undefined && !Array.isArray(end)) {
      orders.push({ steps, isBroken: isBroken(end) });
      return;
    }
    const turns = turnsAt(race, node);
    const waiting = turns.filter(({ waits }) => waits).map(({ who }) => who);
    for (const turn of turns) {
      if (!turn.waits) goOn(turn.next, [...steps, { ...turn, waiting }]);
    }
  };
  goOn(startOf(race), []);
  return orders;
}

/** Returns whether each verdict depends only on the order in which statements finish, and not on when waits start. */
export function waitingChangesNothing(race: Race): boolean {
  const known = new Map(
    finishedOrders(race).map((it) => [it.steps.map(({ who }) => who).join(" "), it.isBroken]),
  );
  const isKnown = (node: number, finished: readonly number[]): boolean => {
    const end = race.nodes[node];
    if (end !== undefined && !Array.isArray(end)) {
      return known.get(finished.join(" ")) === isBroken(end);
    }
    return turnsAt(race, node).every(({ answers, next }) =>
      isKnown(next, [...finished, ...answers.map(({ who }) => who)]),
    );
  };
  return isKnown(startOf(race), []);
}

function startOf({ levels }: Race): number {
  const [level] = levels;
  if (level === undefined) throw new Error("a race without a level");
  return level.start;
}

/** Returns the index of the best example. Prefers failing orders, then more rows, then fewer switches. */
export function clearestIndex(orders: readonly FinishedOrder[]): number {
  const weights = orders.map(({ steps, isBroken }) => {
    const changes = steps.filter(({ who }, at) => at > 0 && who !== steps[at - 1]?.who).length;
    const rows = steps.at(-1)?.committed.reduce((sum, table) => sum + table.rows.length, 0) ?? 0;
    return (isBroken ? 1e6 : 0) + rows * 1e3 - changes;
  });
  return weights.indexOf(Math.max(...weights));
}
