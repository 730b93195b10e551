import { importTranslations } from "../catalogues.ts";
import { withFallback } from "../fallback.ts";

const messages = {
  challenge: "Make Asha pay for the ryokan twice.",
  buttons: {
    bill: "Send the bill",
    correction: "Send the correction",
    wait: "Wait two minutes",
    retry: "Retry",
  },
  startOver: "Start over",
  steps: { bill: "bill", correction: "correction", wait: "two minutes", retry: "retry" },
  senders: {
    sameId: "This sender keeps the bill’s ID",
    newId: "This one makes a new ID for each attempt",
  },
  balance: "Asha’s balance",
  /** Why a step appended no journal. */
  reasons: {
    known: "known key: appends nothing",
    waiting: "waits for its bill",
    parked: "parked",
    stillParked: "no bill yet: stays parked",
  },
  verdicts: {
    empty: "Both senders do what you click, each to its own ledger. You can send each event twice.",
    once: "Asha pays once in both ledgers.",
    waiting: "The correction came before its bill, so the relay keeps retrying it.",
    parked: "A correction is parked. It stays there until you retry it, even if its bill arrives.",
    twice:
      "Asha pays twice. The new ID gave the same bill a new key, so the ledger took it for another bill. Even the verifier sees no fault in these journals.",
  },
  caption:
    "Every state comes from evenly’s relay on PostgreSQL. A and B stand for bill IDs, and amounts are Asha’s, in yen.",
};

export type RedeliveryMessages = typeof messages;

/** The text of the ledger article's figure on redelivery. */
export const redeliveryMessages = withFallback(messages, importTranslations("redelivery"));
