import type { Language } from "@receipts/formats/site/languages.ts";
import { importTranslations } from "../catalogues.ts";
import { type ExplorerLabels, messages } from "../en/race-explorer.ts";
import { withFallback } from "../fallback.ts";

export type { ExplorerLabels } from "../en/race-explorer.ts";

/** The messages of the explorer that steps through all interleavings of a race. */
export const explorerMessages = withFallback(messages, importTranslations("race-explorer"));

/** Returns the labels for a race, selected by the last segment of its run id. Throws if there are none. */
export function getExplorerLabels(language: Language, run: string): ExplorerLabels {
  const labels = explorerMessages[language].labelsByRace[run.slice(run.lastIndexOf("/") + 1)];
  if (labels === undefined)
    throw new Error(`site/i18n/en/race-explorer.ts has no labels for ${run}`);
  return labels;
}
