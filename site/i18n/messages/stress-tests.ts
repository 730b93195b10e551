import { importTranslations } from "../catalogues.ts";
import { messages } from "../en/stress-tests.ts";
import { withFallback } from "../fallback.ts";

export const stressTestMessages = withFallback(messages, importTranslations("stress-tests"));
