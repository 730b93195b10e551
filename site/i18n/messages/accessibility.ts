import { importTranslations } from "../catalogues.ts";
import { messages } from "../en/accessibility.ts";
import { withFallback } from "../fallback.ts";

export const accessibilityMessages = withFallback(messages, importTranslations("accessibility"));
