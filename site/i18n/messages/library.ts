import { importTranslations } from "../catalogues.ts";
import { messages } from "../en/library.ts";
import { withFallback } from "../fallback.ts";

export const libraryMessages = withFallback(messages, importTranslations("library"));
