import type { Language } from "./language.ts";
import type { RaceLabels } from "./race-labels.ts";
import { raceLabelsEn } from "./race-stories-en.ts";
import { raceLabelsJa } from "./race-stories-ja.ts";

/** Returns the labels for a race, selected by the last segment of its run id, such as `last-ticket`. */
export function getRaceLabels(language: Language, run: string): RaceLabels | undefined {
  const labelsByRace = language === "ja" ? raceLabelsJa : raceLabelsEn;
  return labelsByRace[run.slice(run.lastIndexOf("/") + 1)];
}
