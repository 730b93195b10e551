import { importTranslations } from "../catalogues.ts";
import { messages } from "../en/copy.ts";
import { withFallback } from "../fallback.ts";

/** The messages of the copy buttons on commands and code blocks. */
export const copyMessages = withFallback(messages, importTranslations("copy"));
