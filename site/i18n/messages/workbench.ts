import { importTranslations } from "../catalogues.ts";
import { messages } from "../en/workbench.ts";
import { mapLanguages, withFallback } from "../fallback.ts";
import { editingMessages } from "./editing.ts";

const ownMessages = withFallback(messages, importTranslations("workbench"));

export const workbenchMessages = mapLanguages((language) => ({
  ...editingMessages[language],
  ...ownMessages[language],
}));
