import { importTranslations } from "../catalogues.ts";
import { messages } from "../en/race-quick-start.ts";
import { withFallback } from "../fallback.ts";

/** The text around the commands that run a race on the reader's machine. */
export const raceQuickStartMessages = withFallback(
  messages,
  importTranslations("race-quick-start"),
);
