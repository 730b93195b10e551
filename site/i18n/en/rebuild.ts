import { importTranslations } from "../catalogues.ts";
import { withFallback } from "../fallback.ts";

const messages = {
  scene: "The balances of three friends on a trip to Kyoto, in yen. Minus is a debt.",
  delete: "Delete",
  rebuild: "Rebuild",
  noBalance: "deleted",
  prompt: "Delete the balances, and then rebuild them from the postings below.",
  deleted: "The balances are gone, but every posting is still there.",
  rebuilt: (name: string, addition: string) =>
    `Each balance is the sum of a column. For ${name}: ${addition}.`,
  history: "The postings: plus for what a member paid, minus for their share",
  paid: "paid",
  share: "share",
  caption: "We also deleted and rebuilt these balances in PostgreSQL, with the same result.",
};

export type RebuildMessages = typeof messages;

/** The messages of the figure that deletes and rebuilds balances. */
export const rebuildMessages = withFallback(messages, importTranslations("rebuild"));
