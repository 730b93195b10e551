import { printLine } from "@receipts/command-line/terminal.ts";
import { explanation, type Judged, progressLine, rerunEdited } from "receipts/runs/index.ts";
import { provided } from "../programs/provided.ts";
import type { LivePages } from "./live-pages.ts";

/** Executes runs one at a time, because they all update the same files in `artifacts/`. */
export type RunQueue = {
  /** Executes these runs as soon as the run in progress has ended. */
  readonly runNow: (ids: ReadonlySet<string>) => Promise<void>;
  /** Executes these runs whenever `runNow` has nothing to do. Resolves after the last one. */
  readonly runInBackground: (ids: ReadonlySet<string>) => Promise<void>;
};

/** Opens a queue that prints each verdict and reloads the pages after each group of runs. */
export function openRunQueue(pages: LivePages): RunQueue {
  const pending = new Set<string>();
  let background = new AbortController();
  let queueTail: Promise<unknown> = Promise.resolve();

  const execute = async (ids: ReadonlySet<string>, signal?: AbortSignal) => {
    const failed: Judged[] = [];
    const report = (comparison: Judged) => {
      pending.delete(comparison.row.id);
      printLine(progressLine(comparison));
      if (comparison.verdict !== "good") printLine(`\n${explanation(comparison)}\n`);
      if (comparison.verdict === "fail") failed.push(comparison);
    };
    await rerunEdited(ids, provided, report, signal);
    // If these runs were interrupted, the runs that interrupted them reload the pages.
    if (!signal?.aborted) pages.reload();
    for (const comparison of failed) pages.showError(explanation(comparison));
  };
  const enqueue = (work: () => Promise<void>) => {
    const result = queueTail.then(work);
    queueTail = result.catch(() => undefined);
    return result;
  };

  return {
    runNow(ids) {
      background.abort();
      return enqueue(() => execute(ids));
    },
    async runInBackground(ids) {
      for (const id of ids) pending.add(id);
      do {
        background = new AbortController();
        const { signal } = background;
        await enqueue(() => execute(new Set(pending), signal));
      } while (background.signal.aborted && pending.size > 0);
    },
  };
}
