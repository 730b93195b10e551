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
  let last: Promise<unknown> = Promise.resolve();

  const execute = async (ids: ReadonlySet<string>, signal?: AbortSignal) => {
    const failed: Judged[] = [];
    const report = (judged: Judged) => {
      pending.delete(judged.row.id);
      printLine(progressLine(judged));
      if (judged.verdict !== "good") printLine(`\n${explanation(judged)}\n`);
      if (judged.verdict === "fail") failed.push(judged);
    };
    await rerunEdited(ids, provided, report, signal);
    // After an interruption, the runs that caused it reload the pages.
    if (!signal?.aborted) pages.reload();
    for (const judged of failed) pages.showError(explanation(judged));
  };
  const enqueue = (work: () => Promise<void>) => {
    const result = last.then(work);
    last = result.catch(() => undefined);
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
