import { ledgerMessages } from "../../i18n/en/ledger.ts";
import { liveLedgerMessages } from "../../i18n/en/live-ledger.ts";
import { pageLanguage } from "../widget/define.ts";

export const messages = liveLedgerMessages[pageLanguage];

/** The ledger's vocabulary, which the static pages use too. */
export const ledgerTerms = ledgerMessages[pageLanguage];
