import { importTranslations } from "../catalogues.ts";
import { messages } from "../en/test-table.ts";
import { withFallback } from "../fallback.ts";

export const testMessages = withFallback(messages, importTranslations("test-table"));
