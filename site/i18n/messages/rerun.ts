import { importTranslations } from "../catalogues.ts";
import { messages } from "../en/rerun.ts";
import { withFallback } from "../fallback.ts";

export const rerunMessages = withFallback(messages, importTranslations("rerun"));
