import { ledgerWords } from "../../language/ledger-words.ts";
import { liveWords } from "../../language/live-words.ts";
import { pageLanguage } from "../widget/define.ts";

export const words = liveWords[pageLanguage];

/** The ledger's vocabulary, which the static pages use too. */
export const terms = ledgerWords[pageLanguage];
