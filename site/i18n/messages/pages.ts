import { importTranslations } from "../catalogues.ts";
import { messages } from "../en/pages.ts";
import { withFallback } from "../fallback.ts";

/** The text of the pages that are not written in MDX. */
export const pageMessages = withFallback(messages, importTranslations("pages"));
