import { importTranslations } from "../catalogues.ts";
import { messages } from "../en/source.ts";
import { withFallback } from "../fallback.ts";

export const sourceMessages = withFallback(messages, importTranslations("source"));
