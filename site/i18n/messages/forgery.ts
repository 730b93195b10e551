import { importTranslations } from "../catalogues.ts";
import { messages } from "../en/forgery.ts";
import { withFallback } from "../fallback.ts";

/** The messages of the ledger demo in which the reader tries to forge a bill, and then corrects it properly. */
export const forgeryMessages = withFallback(messages, importTranslations("forgery"));
