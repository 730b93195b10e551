import type { Race } from "./race.ts";

/** The data that a page of `yichus race --report` embeds for its player. Both come from the same build. */
export type RaceReport = {
  /** The result, with each pass as a level of its own. With `--strict`, a database error breaks an added rule. */
  readonly race: Race;
  /** One for each of these levels. */
  readonly passes: readonly ReportedPass[];
  /** The index of the pass that is shown first. */
  readonly opening: number;
};

export type ReportedPass = {
  readonly label: string;
  /** The class of the verdict's mark. */
  readonly kind: "good" | "bad" | "unknown";
  readonly verdict: string;
  /** The simplest failing interleaving, if the pass has one. */
  readonly failure: readonly number[] | undefined;
};
