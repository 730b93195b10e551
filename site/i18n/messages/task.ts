import { importTranslations } from "../catalogues.ts";
import { messages } from "../en/task.ts";
import { withFallback } from "../fallback.ts";

export const taskMessages = withFallback(messages, importTranslations("task"));
