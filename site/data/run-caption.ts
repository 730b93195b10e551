import type { Language } from "@receipts/formats/site/languages.ts";
import { runMessages } from "../i18n/en/run.ts";
import { wereExecuted } from "./runs.ts";

/**
 * Returns `caption` if all the given runs were executed for this build, as the caption claims. Otherwise returns a
 * notice that they were not.
 */
export function getExecutionCaption(
  caption: string,
  ids: readonly string[],
  language: Language,
): string {
  return wereExecuted(...ids) ? caption : runMessages[language].notRunCaption;
}
