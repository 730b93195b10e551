import { importTranslations } from "../catalogues.ts";
import { messages } from "../en/forgery.ts";
import { withFallback } from "../fallback.ts";

/** The messages of the forgery attempts, and of the correction that follows them. */
export const forgeryMessages = withFallback(messages, importTranslations("forgery"));
