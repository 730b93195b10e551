import { setTimeout as sleep } from "node:timers/promises";
import type { RunSupervisor } from "../runs/rerun-all.ts";
import { createInputTracker, type PassSources } from "./replaced-inputs.ts";

// The inputs of a running execution are polled. A server's file watcher learns which files matter only from a finished
// pass, which a loop in a new file would prevent.

const pollMs = 250;

/** A run that takes longer is named in the log. */
const noticeSeconds = 5;

type SupervisedPass = {
  readonly supervise: RunSupervisor;
  /** The runs that were stopped, and those that read from them. They have no result, and need another pass. */
  readonly stopped: ReadonlySet<string>;
};

/** Returns a function that opens a pass of a development server, in which a save stops the runs whose inputs it replaces. */
export function superviseRuns(
  log: (line: string) => void = () => undefined,
): (sources: PassSources) => SupervisedPass {
  const restarts = new Map<string, number>();
  return (sources) => {
    const earlier = new Map(restarts);
    const trackInputs = createInputTracker(sources, earlier);
    const stopped = new Set<string>();
    const supervise: RunSupervisor = async (run, graph, work) => {
      const { id } = run;
      if (graph.getProducers(id).some((producer) => stopped.has(producer))) stopped.add(id);
      if (stopped.has(id)) return;
      const { findReplaced, includeSources } = trackInputs(run, graph);
      const controller = new AbortController();
      const { signal } = controller;
      const waiting = `Waiting for the run ${id}, which has taken ${noticeSeconds} s so far. A change to its code or inputs restarts it.`;
      const notice = setTimeout(log, noticeSeconds * 1000, waiting);
      void pollUntilFound(findReplaced, signal).then((file) => {
        if (file === undefined || signal.aborted) return;
        restarts.set(file, (earlier.get(file) ?? 0) + 1);
        stopped.add(id);
        controller.abort();
        log(`Stopped the run ${id}, because ${file} has changed.`);
      });
      try {
        await work({ signal, onProjectCopy: includeSources });
      } catch (error) {
        if (!signal.aborted) throw error;
      } finally {
        clearTimeout(notice);
        controller.abort();
      }
    };
    return { supervise, stopped };
  };
}

async function pollUntilFound(
  find: () => Promise<string | undefined>,
  signal: AbortSignal,
): Promise<string | undefined> {
  let costMs = 0;
  for (;;) {
    // A large project is polled less often.
    await sleep(pollMs + Math.min(10 * costMs, 10 * pollMs), undefined, { ref: false });
    if (signal.aborted) return undefined;
    const started = performance.now();
    // A half-edited manifest stops nothing. The server reports it after the pass.
    const found = await find().catch(() => undefined);
    if (found !== undefined) return found;
    costMs = performance.now() - started;
  }
}
