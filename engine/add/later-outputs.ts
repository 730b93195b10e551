import type { Run } from "@receipts/formats/engine/manifest.ts";
import { listOutputPaths } from "../paths/outputs.ts";
import { type Observation, observe } from "../runs/discovery/observe.ts";
import { createExecutor, type Executor, type ExecutorContext } from "../runs/execution/executor.ts";
import { findWorkingTracer } from "../runs/execution/tracing/strace.ts";
import { hasAssumedInputs } from "../runs/inputs/assumed-inputs.ts";
import { listPossibleProducers } from "../runs/inputs/current-inputs.ts";
import type { RunGraph } from "../runs/inputs/run-graph.ts";

// A recording with `**` takes the output of a later entry as an input only if it uses it, because an input hides the
// recording's own outputs from the writer. Only a trace shows every use, so an untraced command must not see such an output.

type Observed = {
  readonly observation: Observation;
  readonly observer: Executor;
  /** The runs whose outputs the command did not see. */
  readonly omitted: readonly string[];
};

/** Observes a command. An untraced recording with `**` sees the outputs of a later entry only if it names one. Throws `CannotRecordError`. */
export async function observeRequestedRun(
  run: Run,
  context: ExecutorContext,
  warn: (line: string) => void,
): Promise<Observed> {
  const observeWithout = async (omitted: readonly string[]): Promise<Observed> => {
    const observer = { ...createExecutor(run, context), view: context.graph.getView(run, omitted) };
    return { observation: await observe(run, observer), observer, omitted };
  };
  const later = listLaterWriters(run, context.graph);
  if (later.length === 0) return observeWithout([]);
  const traced = findWorkingTracer() === undefined ? undefined : await observeWithout([]);
  // Some commands fail under the tracer, and are then repeated without it.
  if (traced?.observation.accesses !== undefined) return traced;
  warn(
    `warning: ${run.id} is not traced, so it does not see the outputs of ${later.join(", ")}. If it uses one, add it again with --reads FILE.`,
  );
  return observeWithout(later);
}

/** Returns the IDs of the runs whose outputs a recording with `**` could see, and does not have as inputs. */
function listLaterWriters(run: Run, graph: RunGraph): readonly string[] {
  if (!run.recorded || !hasAssumedInputs(run)) return [];
  const { getWriters } = graph.getView(run);
  const producers = new Set([
    ...listPossibleProducers(run, graph.runs),
    ...run.materials.flatMap(({ name }) => getWriters(name)),
  ]);
  const writers = [...graph.runs, ...graph.revised].flatMap(listOutputPaths).flatMap(getWriters);
  return [...new Set(writers)].filter((id) => !producers.has(id));
}
