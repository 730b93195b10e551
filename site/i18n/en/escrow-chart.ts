import { importTranslations } from "../catalogues.ts";
import { withFallback } from "../fallback.ts";

export const messages = {
  title: "Escrow intervals",
  describe: (key: string, low: string, high: string, initial: string) =>
    `${key} starts at ${initial} and stays between ${low} and ${high} in every order.`,
  floor: (limit: string) => `floor ${limit}`,
  cap: (limit: string) => `cap ${limit}`,
  // The labels of a deferred operation that would fall below the lower bound (`short`) or exceed the upper bound
  // (`over`).
  short: (id: string, shortfall: string) => `${id}: ${shortfall} short`,
  over: (id: string, shortfall: string) => `${id}: ${shortfall} over`,
  more: (count: number) => `and ${count} more deferred`,
  debits: (items: readonly string[]) => `debits: ${items.join(", ")}`,
  credits: (items: readonly string[]) => `credits: ${items.join(", ")}`,
};

export type EscrowChartMessages = typeof messages;

/** The labels of the escrow chart, for a page that does not load the rest of the admission messages. */
export const escrowChartMessages = withFallback(messages, importTranslations("escrow-chart"));
