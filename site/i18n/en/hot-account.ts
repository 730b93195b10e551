import { importTranslations } from "../catalogues.ts";
import { withFallback } from "../fallback.ts";

const messages = {
  queue: {
    title: "One lock per transfer",
    description: "Each transfer waits until all the earlier ones have committed.",
  },
  batch: {
    title: "One lock and one commit per batch",
    description: "All the transfers commit at the same time.",
  },
  waits: "waits",
  commits: "commits",
  caption: "Each row is a transfer on the same account. Time runs to the right.",
};

export type HotAccountMessages = typeof messages;

/** The messages of the sketch that opens the admission article. */
export const hotAccountMessages = withFallback(messages, importTranslations("hot-account"));
