import { importTranslations } from "../catalogues.ts";
import { messages } from "../en/run.ts";
import { withFallback } from "../fallback.ts";

export const runMessages = withFallback(messages, importTranslations("run"));
