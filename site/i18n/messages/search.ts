import { importTranslations } from "../catalogues.ts";
import { messages } from "../en/search.ts";
import { withFallback } from "../fallback.ts";

export const searchMessages = withFallback(messages, importTranslations("search"));
