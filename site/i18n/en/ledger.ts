import { createEnglishText } from "@receipts/astro/views/book/english.ts";
import { importTranslations } from "../catalogues.ts";
import { withFallback } from "../fallback.ts";

const messages = {
  ...createEnglishText((name) => name),
  rebuilt: (groups: number, rows: number, changed: number) =>
    `Groups: ${groups}. Balances: ${rows}. Corrected: ${changed}.`,
  rebuildTable: "Balances that differed from their postings",
  rebuildPicture: {
    label: "The members’ balances in yen, before and after a rebuild",
    yen: "Balances in yen",
    stored: "As stored",
    deleted: "Every row deleted",
    rebuilt: "Rebuilt from history",
    caption: "We deleted every balance and ran a rebuild. The same amounts came back.",
  },
  lastJournal: "last journal",
  outcomes: { done: "done", waiting: "waiting", parked: "parked", refused: "rejected" },
  rejectedAtCommit: "rejected at COMMIT",
  attempt: (number: number) => `step ${number} of the run`,
};

export type LedgerMessages = typeof messages;

export const ledgerMessages = withFallback(messages, importTranslations("ledger"));
