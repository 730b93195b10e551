import { importTranslations } from "../catalogues.ts";
import { messages } from "../en/race.ts";
import { withFallback } from "../fallback.ts";

export type { RaceMessages, StatementLabels } from "../en/race.ts";

/** The messages of the race player. */
export const raceMessages = withFallback(messages, importTranslations("race"));
