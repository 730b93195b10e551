import type { Race } from "./race.ts";

/**
 * The data that the HTML page of `yichus race --report` embeds for its player. The data and the player come from the
 * same build.
 */
export type RaceReport = {
  /**
   * The race result, with each pass (one exploration) listed as its own level. With `--strict`, a database error
   * counts as breaking an added rule.
   */
  readonly race: Race;
  /** One pass for each level of `race`. */
  readonly passes: readonly ReportedPass[];
  /** The index of the pass that is shown first. */
  readonly opening: number;
};

export type ReportedPass = {
  readonly label: string;
  /** The CSS class of the verdict's badge. */
  readonly kind: "good" | "bad" | "unknown";
  readonly verdict: string;
  /** The simplest failing interleaving, if the pass has one. */
  readonly failure: readonly number[] | undefined;
};
