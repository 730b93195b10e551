import { importTranslations } from "../catalogues.ts";
import { messages } from "../en/cards.ts";
import { withFallback } from "../fallback.ts";

/** The captions, font and line breaking of the social cards. */
export const cardMessages = withFallback(messages, importTranslations("cards"));
