import type { Manifest, Run } from "@receipts/formats/engine/manifest.ts";
import { isWithin, matchesGlob } from "../paths/globs.ts";
import { acceptedDirectory, artifactsDirectory } from "../project.ts";
import { isPassing, type RunComparison } from "../runs/comparison/compare.ts";
import { compareRun, type RunResult } from "../runs/comparison/compare-run.ts";
import type { RunOutputs } from "../runs/execution/execution.ts";
import type { ExecutionControl } from "../runs/execution/executor.ts";
import { resolveRun } from "../runs/inputs/resolve-run.ts";
import {
  createRunGraph,
  runInDependencyOrder,
  withProducers,
  withReaders,
} from "../runs/inputs/run-graph.ts";
import { type ManifestFile, readManifest } from "../runs/manifest/manifest-file.ts";
import { openPipeline, processRun } from "../runs/pipeline.ts";
import type { RunProvider } from "../runs/programs/provider.ts";
import { checkRecordedRun } from "../runs/recorded/check-recorded.ts";
import { readLastReport, writeArtifacts, writeVerdicts } from "../runs/report/artifacts.ts";
import { createRerunResult, type RerunResult, toRunReport } from "../runs/report/rerun-result.ts";
import type { RerunOptions } from "../runs/rerun-all.ts";
import { printLine } from "../terminal.ts";
import { superviseRuns } from "./supervise-runs.ts";

/**
 * Executes some runs and those that read from them, for the development server. A failed run keeps its last good
 * result. Each result is saved before `onCompared` is called. Once `signal` is aborted, no further run starts.
 * A run whose inputs change meanwhile is restarted.
 */
export async function rerunEdited(
  ids: ReadonlySet<string>,
  provider: RunProvider,
  onCompared: PassOptions["onCompared"],
  signal?: AbortSignal,
): Promise<void> {
  const openPass = superviseRuns(printLine);
  let remaining = ids;
  do {
    const file = await readManifest();
    const { supervise, stopped } = openPass({ entries: file.manifest.runs });
    await rerunOnce(remaining, file, { provider, onCompared, signal, supervise });
    remaining = stopped;
  } while (remaining.size > 0 && !signal?.aborted);
}

type PassOptions = Required<Pick<RerunOptions, "provider" | "supervise">> & {
  /** `summarize` returns the results of the pass so far. */
  readonly onCompared: (comparison: RunComparison, summarize: () => RerunResult) => void;
  readonly signal: AbortSignal | undefined;
};

async function rerunOnce(
  ids: ReadonlySet<string>,
  file: ManifestFile,
  { provider, onCompared, signal, supervise }: PassOptions,
): Promise<void> {
  const { text: manifestText, manifest } = file;
  const graph = createRunGraph(manifest.runs);
  const results: RunResult[] = [];
  const affected = withReaders(ids, graph);
  const pipeline = await openPipeline(graph, provider, affected, { isPreview: true });
  const requirements = provider.requirements();
  // The watcher also reports a save that has already restarted its run.
  const context = { ...pipeline, requirements, manifestText, keepsLastGood: true, reuse: true };
  const save = (comparisons: readonly RunComparison[]) => {
    writeVerdicts(comparisons.map(toRunReport), manifest);
    pipeline.cache.save();
  };
  const work = async (run: Run, control: ExecutionControl) => {
    if (signal?.aborted) return;
    const cached = affected.has(run.id) ? undefined : pipeline.cache.get(resolveRun(run, graph));
    if (cached !== undefined) return graph.setOutputs(run, cached.execution.products);
    const result = await processRun(run, { ...context, ...control });
    const comparison = asEdited(result.comparison);
    results.push(result);
    save([comparison]);
    onCompared(comparison, () => createRerunResult(results, file));
  };
  const start = (run: Run) => supervise(run, graph, (control) => work(run, control));
  await runInDependencyOrder(pipeline.runs, graph, start, 1).finally(requirements.close);
  // Even without a run, the report must exist and list only runs of the manifest.
  save([]);
}

/**
 * Copies the accepted results of some runs into `artifacts/`, with the verdict `unavailable` or `recorded`, so that pages can be
 * served before the runs are executed. Returns the runs that have an accepted result for their current inputs.
 */
export async function showAcceptedResults(ids: ReadonlySet<string>): Promise<ReadonlySet<string>> {
  const { text, manifest } = await readManifest();
  const graph = createRunGraph(manifest.runs);
  const shown = new Map<Run, RunOutputs>();
  const checked = new Map<string, ReturnType<typeof toRunReport>>();
  const skipped = { verdict: "unavailable", reason: "not executed yet" } as const;
  await runInDependencyOrder(withProducers(ids, graph), graph, async (run) => {
    const { comparison, accepted } = run.recorded
      ? checkRecordedRun(run, { graph, manifestText: text })
      : compareRun(resolveRun(run, graph), skipped, text);
    const outputs = isPassing(comparison.verdict) ? accepted : undefined;
    if (run.recorded) checked.set(run.id, toRunReport(comparison));
    graph.setOutputs(run, outputs?.products);
    if (outputs !== undefined && ids.has(run.id)) shown.set(run, outputs);
  });
  const runs = [...shown.keys()].map(
    ({ id }) => checked.get(id) ?? { id, verdict: skipped.verdict, findings: [] },
  );
  // The verdicts come first: an interruption must not leave accepted outputs under an earlier verdict.
  writeVerdicts(runs, manifest);
  for (const [run, outputs] of shown) writeArtifacts(run, outputs);
  return new Set(runs.map(({ id }) => id));
}

/** Turns `bad` into `edited` if an input changed, since another result is then expected. */
function asEdited(comparison: RunComparison): RunComparison {
  const { run, verdict, findings } = comparison;
  if (run.recorded) return comparison;
  const isEdited = verdict === "bad" && findings.some(({ part }) => part === "material");
  return isEdited ? { ...comparison, verdict: "edited" } : comparison;
}

/**
 * Returns the IDs of the runs whose inputs, program or tools are not those of the results in `artifacts/`, and of those
 * whose last verdict is not `good`, because their results may have been accepted since.
 */
export async function findStaleRuns({ runs }: Manifest, provider: RunProvider) {
  const reproduced = readLastReport().filter(({ verdict }) => verdict === "good");
  const known = new Set(reproduced.map(({ id }) => id));
  // Identifying a program may mean bundling it, which is slow.
  if (known.size === 0) return new Set(runs.map(({ id }) => id));
  const graph = createRunGraph(runs);
  const { cache } = await openPipeline(graph, provider, undefined, { isPreview: true });
  const stale = runs.filter((run) => !known.has(run.id) || !cache.get(resolveRun(run, graph)));
  return new Set(stale.map(({ id }) => id));
}

/** Returns the ids of the runs that read one of these files (paths from the project's root). */
export function findReaders(files: ReadonlySet<string>, runs: readonly Run[]): ReadonlySet<string> {
  const readers = runs.filter((run) => [...files].some((file) => mayRead(run, file)));
  return new Set(readers.map(({ id }) => id));
}

/** Returns whether a file of the project is an input of a run, or would become one. */
function mayRead({ materials, globs = [], absent = [] }: Run, file: string): boolean {
  if (materials.some(({ name, from }) => name === file && from === undefined)) return true;
  const isOwn = [acceptedDirectory, artifactsDirectory].some((each) => isWithin(file, each));
  return absent.includes(file) || (!isOwn && globs.some((glob) => matchesGlob(glob, file)));
}
