import { importTranslations } from "../catalogues.ts";
import { messages } from "../en/editing.ts";
import { withFallback } from "../fallback.ts";

export type { EditingMessages } from "../en/editing.ts";

export const editingMessages = withFallback(messages, importTranslations("editing"));
