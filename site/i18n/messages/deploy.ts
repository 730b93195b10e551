import { importTranslations } from "../catalogues.ts";
import { messages } from "../en/deploy.ts";
import { withFallback } from "../fallback.ts";

export const deployMessages = withFallback(messages, importTranslations("deploy"));
