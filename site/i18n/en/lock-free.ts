import { importTranslations } from "../catalogues.ts";
import { withFallback } from "../fallback.ts";

const messages = {
  table: "Eight transfers between four accounts",
  transfer: "transfer",
  amount: "amount",
  amountLabel: (id: string) => `Amount of ${id}`,
  anyOrder: "any order",
  force: "force it",
  forceLabel: (id: string) => `${id}: force it`,
  undo: "undo",
  summary: (admitted: number, all: number) =>
    admitted === all ? `All ${all} need no lock.` : `${admitted} of ${all} need no lock.`,
  // Explains a deferral because a balance could become negative.
  low: (id: string, account: string, shortfall: number, maxAmount: number) =>
    `${id} is deferred: ${account} could fall ${shortfall} below zero. ${maxAmount > 0 ? `Up to ${maxAmount} would fit.` : ""}`,
  // Explains a deferral because a balance could exceed its cap.
  high: (id: string, account: string, shortfall: number, maxAmount: number) =>
    `${id} is deferred: ${account} could exceed its cap by ${shortfall}. ${maxAmount > 0 ? `Up to ${maxAmount} would fit.` : ""}`,
  violation: (order: string, account: string, balance: string): readonly [string, string] => [
    `${account} is at ${balance}.`,
    `It happens in this order: ${order}. This transfer does need a lock.`,
  ],
  provenance: "The solver computed these verdicts when this site was built.",
  edited: "You changed an amount, so a simplified copy of the solver’s rule decides in this page.",
  openInWorkbench: "Run the real solver on these amounts",
  run: "View the run",
};

export type LockFreeMessages = typeof messages;

/** The messages of the lock-free admission widget, in which a reader edits transfers. */
export const lockFreeMessages = withFallback(messages, importTranslations("lock-free"));
