import type { Language } from "./language.ts";
import { raceLabelsEn } from "./race-stories-en.ts";
import { raceLabelsJa } from "./race-stories-ja.ts";
import type { FailurePhrase, StatementLabels } from "./race-words.ts";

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

/** Returns the labels for a race, selected by the last segment of its run id, such as `last-ticket`. */
export function getRaceLabels(language: Language, run: string): RaceLabels | undefined {
  const labelsByRace = language === "ja" ? raceLabelsJa : raceLabelsEn;
  return labelsByRace[run.slice(run.lastIndexOf("/") + 1)];
}
