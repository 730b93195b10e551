import { importTranslations } from "../catalogues.ts";
import { messages } from "../en/tamper.ts";
import { withFallback } from "../fallback.ts";

export type { TamperMessages } from "../en/tamper.ts";

/** The messages of the audit page's demo, in which the reader edits a published file and sees its digest change. */
export const tamperMessages = withFallback(messages, importTranslations("tamper"));
