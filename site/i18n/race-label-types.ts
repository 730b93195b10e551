import type { FailurePhrase, StatementLabels } from "./en/race.ts";

/** A column of the committed tables that the player shows beside the steps. */
export type WatchedColumn = {
  /** `table.column`. */
  readonly column: string;
  readonly label: string;
  /** Only rows in which this column of the table is true. */
  readonly where?: string;
};

/** The labels for one race, which replace the generic ones. */
export type RaceLabels = {
  /** Labels for this race's statements. They take precedence over the generic ones. */
  readonly statements?: readonly StatementLabels[];
  readonly failing: FailurePhrase;
  /** The messages for an interleaving that violates the rule, and for one that satisfies it. */
  readonly broken: string;
  readonly passed: string;
  readonly watched?: readonly WatchedColumn[];
};
