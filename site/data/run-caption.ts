import type { Language } from "@receipts/formats/site/languages.ts";
import { runMessages } from "../i18n/messages/run.ts";
import { wereExecuted } from "./runs.ts";

/** Returns a caption that says these runs were executed for this build, or a notice if one was not. */
export function executionCaption(
  caption: string,
  ids: readonly string[],
  language: Language,
): string {
  return wereExecuted(...ids) ? caption : runMessages[language].notRunCaption;
}
