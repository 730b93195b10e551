import type { Language } from "@receipts/formats/site/languages.ts";
import { importTranslations } from "../catalogues.ts";
import { messages } from "../en/race-labels.ts";
import { withFallback } from "../fallback.ts";
import type { RaceLabels } from "../race-label-types.ts";

const raceLabels = withFallback(messages, importTranslations("race-labels"));

/** Returns the labels for a race, selected by the last segment of its run id, such as `last-ticket`. */
export function getRaceLabels(language: Language, run: string): RaceLabels | undefined {
  return raceLabels[language][run.slice(run.lastIndexOf("/") + 1)];
}
