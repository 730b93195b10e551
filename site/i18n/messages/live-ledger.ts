import { importTranslations } from "../catalogues.ts";
import { messages } from "../en/live-ledger.ts";
import { withFallback } from "../fallback.ts";

export const liveLedgerMessages = withFallback(messages, importTranslations("live-ledger"));
