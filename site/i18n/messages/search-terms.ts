import { importTranslations } from "../catalogues.ts";
import { messages } from "../en/search-terms.ts";
import { withFallback } from "../fallback.ts";

/** How search splits and normalizes the text of each language. */
export const searchTerms = withFallback(messages, importTranslations("search-terms"));
