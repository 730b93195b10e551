import { importTranslations } from "../catalogues.ts";
import { messages } from "../en/secure-origin.ts";
import { withFallback } from "../fallback.ts";

export const secureOriginMessages = withFallback(messages, importTranslations("secure-origin"));
