import { importTranslations } from "../catalogues.ts";
import { messages } from "../en/open-database.ts";
import { withFallback } from "../fallback.ts";

export const openDatabaseMessages = withFallback(messages, importTranslations("open-database"));
