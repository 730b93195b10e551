import type { Race } from "./race.ts";

/**
 * The data that the HTML page of `yichus race --report` embeds for its player. The data and the player come from the
 * same build.
 */
export type RaceReport = {
  /**
   * The race result, with each pass (one exploration of the interleavings) listed as a separate entry of `levels`.
   * With `--strict`, an extra rule is added, which every database error breaks.
   */
  readonly race: Race;
  /** The summary of each entry in `race.levels`, in the same order. */
  readonly passes: readonly ReportedPass[];
  /** The index of the pass that is shown first. */
  readonly initialPassIndex: number;
};

export type ReportedPass = {
  readonly label: string;
  /**
   * The CSS class of the verdict's badge: `good` if the pass succeeded, `bad` if it failed, and `unknown` if it is
   * undecided.
   */
  readonly badgeClass: "good" | "bad" | "unknown";
  readonly verdictText: string;
  /**
   * The simplest failing interleaving, as the transaction index of each step. It is undefined if no interleaving
   * fails.
   */
  readonly failingInterleaving: readonly number[] | undefined;
  /** The one-based step of that interleaving's first conflicting statement, if the diagnosis found any. */
  readonly firstConflictStep: number | undefined;
};
