import type { RaceEnd } from "@receipts/formats/solver/race.ts";
import { isBroken } from "@receipts/formats/solver/race-walk.ts";
import type { TakenTurn } from "../run/run-order.ts";

/** The turns that are possible from a state. Orders that differ by swaps of independent turns may share it. */
export type Graph = {
  readonly turns: readonly { readonly turn: TakenTurn; readonly next: Graph }[];
  readonly end: RaceEnd | undefined;
};

/** The orders found at one isolation level. */
export type Explored = {
  readonly graph: Graph;
  /** Why the graph is incomplete; `undefined` when it is complete. */
  readonly undecided: string | undefined;
  /** How many orders were run. */
  readonly runs: number;
  /** In an incomplete graph: every order with at most this many preemptions is in it. */
  readonly preemptions?: number | undefined;
};

/** Compares a turn with an earlier run of it. */
export type Comparer = {
  /** Records the values that differ as varying. Returns a reason when more than values differ. */
  readonly learn: (before: TakenTurn, now: TakenTurn) => string | undefined;
  /** Returns what differs, apart from the values that are known to vary. */
  readonly check: (before: TakenTurn, now: TakenTurn) => "nothing" | "values" | "more";
  /** Returns whether only a part of some value varies, so that other parts may vary in other orders. */
  readonly hasParts: () => boolean;
};

/** An order that was run. */
export type Ran = {
  readonly able: readonly boolean[];
  readonly turns: readonly TakenTurn[];
  readonly end: RaceEnd;
  /** Whether a rule has read transaction ids. */
  readonly doesRuleReadIds: boolean;
};

/** Runs one order. `choose` may be asked again from turn 0. The `known` first turns are not observed again. */
export type Run = (
  choose: (turn: number, able: readonly number[]) => number,
  known: readonly TakenTurn[],
) => Promise<Ran>;

/** Returns whether an order of a graph is broken. */
export function hasBroken(graph: Graph): boolean {
  const nodes = new Set([graph]);
  for (const { turns, end } of nodes) {
    if (end !== undefined && isBroken(end)) return true;
    for (const { next } of turns) nodes.add(next);
  }
  return false;
}
