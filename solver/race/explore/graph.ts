import type { RaceEnd } from "@receipts/formats/solver/race.ts";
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
};

/** Returns how a repeated turn differs from its earlier run, if it does. */
export type Difference = (before: TakenTurn, now: TakenTurn) => string | undefined;

/** Runs one order, and returns its turns and its end. */
export type Run = (
  choose: (turn: number, able: readonly number[]) => number,
  known: readonly TakenTurn[],
) => Promise<{
  readonly able: readonly boolean[];
  readonly turns: readonly TakenTurn[];
  readonly end: RaceEnd;
}>;
