import { printLine } from "@receipts/command-line/terminal.ts";
import {
  formatExplanation,
  formatProgressLine,
  type RunComparison,
  rerunEdited,
} from "receipts/runs/index.ts";
import { runtimeProvider } from "../programs/provider.ts";
import type { LivePages } from "./live-pages.ts";

/**
 * Executes the manifest's runs (the commands behind published results) one at a time, because they all update the same
 * files in `artifacts/`.
 */
export type RunQueue = {
  /** Executes these runs as soon as the run in progress has ended. Pages wait for them. */
  readonly runNow: (ids: ReadonlySet<string>) => Promise<void>;
  /** Executes these runs whenever `runNow` has nothing to do. Resolves after the last one. */
  readonly runInBackground: (ids: ReadonlySet<string>) => Promise<void>;
};

/** Opens a queue that prints each verdict and reloads the pages after each group of runs. */
export function openRunQueue(pages: LivePages): RunQueue {
  const pending = new Set<string>();
  let backgroundController = new AbortController();
  let queueTail: Promise<unknown> = Promise.resolve();

  const execute = async (ids: ReadonlySet<string>, signal?: AbortSignal) => {
    const failed: RunComparison[] = [];
    // The verdict "good" means that the output matches the accepted result, and
    // "fail" that the command did not finish as declared.
    const report = (comparison: RunComparison) => {
      pending.delete(comparison.run.id);
      printLine(formatProgressLine(comparison));
      if (comparison.verdict !== "good" && comparison.verdict !== "recorded")
        printLine(`\n${formatExplanation(comparison)}\n`);
      if (comparison.verdict === "fail") failed.push(comparison);
    };
    await rerunEdited(ids, runtimeProvider, report, signal);
    // If these runs were interrupted by `runNow`, that call reloads the pages instead.
    if (!signal?.aborted) pages.reload();
    for (const comparison of failed) pages.showError(formatExplanation(comparison));
  };
  const enqueue = (work: () => Promise<void>) => {
    const result = queueTail.then(work);
    queueTail = result.catch(() => undefined);
    return result;
  };

  return {
    runNow(ids) {
      backgroundController.abort();
      const work = enqueue(() => execute(ids));
      pages.holdUntil(work);
      return work;
    },
    async runInBackground(ids) {
      for (const id of ids) pending.add(id);
      do {
        backgroundController = new AbortController();
        const { signal } = backgroundController;
        await enqueue(() => execute(new Set(pending), signal));
      } while (backgroundController.signal.aborted && pending.size > 0);
    },
  };
}
