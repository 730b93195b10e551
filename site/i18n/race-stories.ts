import type { Language } from "./language.ts";
import { storiesEn } from "./race-stories-en.ts";
import { storiesJa } from "./race-stories-ja.ts";
import type { Failing, StatementWords } from "./race-words.ts";

/** A column of the committed tables that a picture shows beside the turns. */
export type Watched = {
  /** `table.column`. */
  readonly column: string;
  readonly label: string;
  /** Only rows in which this column of the table is true. */
  readonly where?: string;
};

/** Texts for one race, which replace the generic ones. */
export type RaceStory = {
  /** Words for its statements, looked at before those for all races. */
  readonly deeds?: readonly StatementWords[];
  readonly failing: Failing;
  /** A sentence on an order that broke the rule, and one on an order that kept it. */
  readonly broken: string;
  readonly kept: string;
  readonly watched?: readonly Watched[];
};

/** Returns the story of the race whose run ends with this name, such as `last-ticket`. */
export function raceStory(language: Language, run: string): RaceStory | undefined {
  const stories = language === "ja" ? storiesJa : storiesEn;
  return stories[run.slice(run.lastIndexOf("/") + 1)];
}
