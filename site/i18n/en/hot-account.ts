import { importTranslations } from "../catalogues.ts";
import { withFallback } from "../fallback.ts";

const messages = {
  hotCount: (account: string) => `Paid by account ${account}`,
  outOf: (all: number) => ` of ${all}`,
  amount: "Amount of each",
  mode: "How the transfers commit",
  modes: { locks: "A lock per transfer", batch: "One batch" },
  description: "The rounds in which each transfer waits or commits. The totals follow.",
  round: "Round",
  waits: "waits",
  commits: "commits",
  refused: "refused",
  deferred: (account: string, shortfall: number) => `deferred: ${account} is ${shortfall} short`,
  rounds: (count: number) => (count === 1 ? "1 round" : `${count} rounds`),
  waiting: (count: number, account: string) =>
    `${count} ${count === 1 ? "waits" : "wait"} for the lock on ${account}.`,
  // Unless all the transfers commit, one of the next two messages ends this sentence.
  committed: (count: number, all: number, together: boolean) =>
    `${count === all ? "All" : `${count} of`} ${all} commit${together ? " together" : ""}${count === all ? "." : ", and "}`,
  refusedCount: (count: number) => `${count} ${count === 1 ? "is" : "are"} refused.`,
  deferredCount: (count: number) => `${count} ${count === 1 ? "is" : "are"} deferred.`,
  deciding: "Running the solver…",
  stopped: "The solver was stopped.",
  broken: (reason: string) => `The solver could not run (${reason}). Move a slider to try again.`,
  caption: (balance: number) =>
    `Each row is a transfer, and each payer starts with ${balance}. Rounds count the commits that must follow one another; they are not timings. Our solver decides the batch: `,
  runLink: "see its run on the initial transfers",
};

export type HotAccountMessages = typeof messages;

/** The messages of the figure that opens the admission article. */
export const hotAccountMessages = withFallback(messages, importTranslations("hot-account"));
