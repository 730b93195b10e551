import { ledgerMessages } from "../../i18n/ledger-words.ts";
import { liveLedgerMessages } from "../../i18n/live-words.ts";
import { pageLanguage } from "../widget/define.ts";

export const messages = liveLedgerMessages[pageLanguage];

/** The ledger's vocabulary, which the static pages use too. */
export const ledgerTerms = ledgerMessages[pageLanguage];
