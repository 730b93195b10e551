import { importTranslations } from "../catalogues.ts";
import { withFallback } from "../fallback.ts";

const messages = {
  text: "These results come from yichus. It runs your transactions in every interleaving on a real PostgreSQL, and prints one that fails. Write them as SQL, or call your own functions from a test. You need Node, and PostgreSQL 15 or newer.",
  quickStart: "Race testing quick start",
  install: "Installation",
};

export type RaceQuickStartMessages = typeof messages;

/** The text around the commands that run a race on the reader's machine. */
export const raceQuickStartMessages = withFallback(
  messages,
  importTranslations("race-quick-start"),
);
