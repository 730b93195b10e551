import { importTranslations } from "../catalogues.ts";
import { withFallback } from "../fallback.ts";

const messages = {
  parity: {
    button: (id: string) => `Add ${id}`,
    without: (id: string) => `Without ${id}, every invariant holds.`,
    with: (id: string) => `With ${id}, both bounds still hold, but the balance is odd.`,
    withinBounds: (account: string) => `${account} stays within its floor and its cap`,
    even: (account: string) => `${account} is even after every step`,
    odd: (account: string, id: string, balance: number) =>
      `${account} is odd after ${id}: ${balance}`,
  },
  replay: {
    button: "Credit twice",
    equal: "The handler does what the spec declares, so the verdicts stand.",
    differs: (id: string, position: string) =>
      `After ${id}, the balances differ. The solver names the write at ${position}.`,
    declared: "Declared by the spec",
    actual: "Written by the handler",
    verdicts: "Verdicts",
    lines: (first: number, last: number) => `The handler, lines ${first} to ${last}`,
    caption: (account: string) => `The balance of ${account} after the first step of the replay.`,
  },
};

export type SearchAndReplayMessages = typeof messages;

/** The messages of the admission article's figures on search and on replay. */
export const searchAndReplayMessages = withFallback(
  messages,
  importTranslations("search-and-replay"),
);
