import { importTranslations } from "../catalogues.ts";
import { withFallback } from "../fallback.ts";
import { messages } from "./race.ts";

/**
 * The messages of the race player. This call is not in `race.ts`, because the page of `yichus race --report` bundles
 * that module without translations.
 */
export const raceMessages = withFallback(messages, importTranslations("race"));
