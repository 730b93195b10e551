import { importTranslations } from "../catalogues.ts";
import { messages } from "../en/docs.ts";
import { withFallback } from "../fallback.ts";

/** The messages of the documentation layout. */
export const docsMessages = withFallback(messages, importTranslations("docs"));
