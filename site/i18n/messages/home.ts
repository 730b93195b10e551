import { importTranslations } from "../catalogues.ts";
import { messages } from "../en/home.ts";
import { withFallback } from "../fallback.ts";

export type { LinkCard } from "../en/home.ts";

/** The text of the home page. */
export const homeMessages = withFallback(messages, importTranslations("home"));
