import type { Language } from "@receipts/formats/site/languages.ts";
import { runMessages } from "../i18n/messages/run.ts";
import { wereExecuted } from "./runs.ts";

/** Returns `caption`, which says that these runs were executed for this build, or a notice if any of them was not. */
export function getExecutionCaption(
  caption: string,
  ids: readonly string[],
  language: Language,
): string {
  return wereExecuted(...ids) ? caption : runMessages[language].notRunCaption;
}
