import { importTranslations } from "../catalogues.ts";
import { withFallback } from "../fallback.ts";

const messages = {
  button: (id: string) => `${id} fails`,
  allSucceed: "If every approved transfer succeeds, both methods keep the cap.",
  violated: (failed: string, dependent: string) =>
    `${failed} fails, but arrival order has already approved ${dependent}.`,
  harmless: (failed: string) => `${failed} fails, and both methods still keep the cap.`,
  arrivalOrder: "Approved in arrival order",
  escrow: "Admitted by escrow",
  start: (account: string, balance: number) => `${account} starts at ${balance}`,
  cap: (limit: number) => `cap ${limit}`,
  failed: "fails",
  deferred: "deferred",
  describe: (id: string, account: string, balance: number) =>
    `After ${id}, ${account} is at ${balance}.`,
  within: (account: string, peak: number) => `${account} peaks at ${peak}, within its cap`,
  over: (account: string, peak: number) => `${account} peaks at ${peak}, over its cap`,
  caption: (account: string) =>
    `The balance of ${account} after each of its transfers, from top to bottom. The page adds up the amounts of this run:`,
};

export type FailedTransferMessages = typeof messages;

/** The messages of the figure in which an approved transfer fails. */
export const failedTransferMessages = withFallback(messages, importTranslations("failed-transfer"));
