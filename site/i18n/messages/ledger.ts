import { importTranslations } from "../catalogues.ts";
import { messages } from "../en/ledger.ts";
import { withFallback } from "../fallback.ts";

export type { LedgerMessages } from "../en/ledger.ts";

export const ledgerMessages = withFallback(messages, importTranslations("ledger"));
