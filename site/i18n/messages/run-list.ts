import { importTranslations } from "../catalogues.ts";
import { messages } from "../en/run-list.ts";
import { withFallback } from "../fallback.ts";

/** The messages of the page that lists all runs. */
export const runListMessages = withFallback(messages, importTranslations("run-list"));
