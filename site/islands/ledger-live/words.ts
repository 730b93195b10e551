import { ledgerWords } from "../../i18n/ledger-words.ts";
import { liveWords } from "../../i18n/live-words.ts";
import { pageLanguage } from "../widget/define.ts";

export const words = liveWords[pageLanguage];

/** The ledger's vocabulary, which the static pages use too. */
export const terms = ledgerWords[pageLanguage];
