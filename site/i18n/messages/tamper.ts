import { importTranslations } from "../catalogues.ts";
import { messages } from "../en/tamper.ts";
import { withFallback } from "../fallback.ts";

export type { TamperMessages } from "../en/tamper.ts";

/** The messages around the file that a reader edits on the audit page. */
export const tamperMessages = withFallback(messages, importTranslations("tamper"));
