import { importTranslations } from "../catalogues.ts";
import { messages } from "../en/lock-free.ts";
import { withFallback } from "../fallback.ts";

export type { LockFreeMessages } from "../en/lock-free.ts";

/** The messages of the lock-free admission widget, in which a reader edits transfers. */
export const lockFreeMessages = withFallback(messages, importTranslations("lock-free"));
