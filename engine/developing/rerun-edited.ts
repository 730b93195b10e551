import type { Manifest, Run } from "@receipts/formats/engine/manifest.ts";
import type { RerunReport } from "@receipts/formats/engine/rerun-report.ts";
import { acceptedFolder, artifactsFolder } from "../project.ts";
import type { Outputs } from "../runs/accepted.ts";
import type { Judged } from "../runs/compare.ts";
import { isWithin, matchesGlob } from "../runs/inputs/globs.ts";
import { readManifest } from "../runs/manifest-file.ts";
import { inDependencyOrder, openPipeline, withProducers, withReaders } from "../runs/pipeline.ts";
import {
  earlierReport,
  productsOf,
  rememberDone,
  rerunOne,
  withoutIt,
  writeArtifacts,
  writeReport,
} from "../runs/rerun-all.ts";
import { openMemory } from "../runs/reuse.ts";
import { type Provided, programsOf } from "../runs/starting/provided.ts";

/**
 * Executes some rows and updates `artifacts/`, for the development server. A failed run keeps its last
 * good result. A run whose sources differ from the accepted ones gets the verdict `edited`. Each result is
 * saved before `onJudged` is called. Once `signal` is aborted, no further run starts.
 */
export async function rerunEdited(
  ids: ReadonlySet<string>,
  provided: Provided,
  onJudged: (judged: Judged) => void,
  signal?: AbortSignal,
): Promise<void> {
  const { text, manifest } = await readManifest();
  const pipeline = openPipeline(manifest.runs);
  const affected = withReaders(ids, pipeline);
  const neededIds = withProducers(affected, pipeline);
  const needed = manifest.runs.filter(({ id }) => neededIds.has(id));
  const programs = await programsOf(needed, provided);
  const requirements = provided.requirements();
  const memory = await openMemory(programs, pipeline);
  const saveRows = async (runs: RerunReport["runs"]) => {
    await writeReport({ schema: "receipts.rerun/1", runs }, manifest);
    await memory.save();
  };
  const work = async (run: Run) => {
    if (signal?.aborted) return;
    const cached = affected.has(run.id) ? undefined : await memory.recall(pipeline.current(run));
    if (cached !== undefined) return pipeline.finished(run, cached.products);
    const done = await rerunOne(run, { programs, requirements, pipeline, text, twice: false });
    const { judged, execution, accepted } = done;
    pipeline.finished(run, productsOf(done));
    rememberDone(run, done, memory);
    const said = asEdited(judged);
    const shown = execution ?? accepted;
    if (said.verdict !== "fail" && shown !== undefined) await writeArtifacts(run, shown);
    await saveRows([{ id: run.id, verdict: said.verdict, findings: [...said.findings] }]);
    onJudged(said);
  };
  try {
    await inDependencyOrder(needed, pipeline, work, 1);
  } finally {
    await requirements.close();
  }
  // Even without a run, the report must exist and list only runs of the manifest.
  await saveRows([]);
}

/**
 * Copies the accepted results of some runs into `artifacts/`, with the verdict `unavailable`, so that pages can be
 * served before the runs are executed. Returns the runs that it did this for: those that have an accepted result
 * for their current inputs.
 */
export async function showAcceptedResults(ids: ReadonlySet<string>): Promise<ReadonlySet<string>> {
  const { text, manifest } = await readManifest();
  const pipeline = openPipeline(manifest.runs);
  const shown = new Map<Run, Outputs>();
  const work = async (run: Run) => {
    const done = await withoutIt(run, "not executed yet", { pipeline, text });
    const accepted = done.judged.verdict === "unavailable" ? done.accepted : undefined;
    pipeline.finished(run, accepted?.products);
    if (accepted !== undefined && ids.has(run.id)) shown.set(run, accepted);
  };
  const neededIds = withProducers(ids, pipeline);
  const needed = manifest.runs.filter(({ id }) => neededIds.has(id));
  await inDependencyOrder(needed, pipeline, work, 1);
  const runs = [...shown.keys()].map(({ id }) => ({
    id,
    verdict: "unavailable" as const,
    findings: [],
  }));
  // The verdicts come first: an interruption must not leave accepted outputs under an earlier verdict.
  await writeReport({ schema: "receipts.rerun/1", runs }, manifest);
  for (const [run, outputs] of shown) await writeArtifacts(run, outputs);
  return new Set(runs.map(({ id }) => id));
}

/** Turns `bad` into `edited` when the sources changed, since another result is then expected. */
function asEdited(judged: Judged): Judged {
  const hasOtherSources = judged.findings.some(({ part }) => part === "material");
  return judged.verdict === "bad" && hasOtherSources ? { ...judged, verdict: "edited" } : judged;
}

/** Returns the runs whose sources, program or tools are not those of the results in `artifacts/`. */
export async function staleRuns(
  { runs }: Manifest,
  provided: Provided,
): Promise<ReadonlySet<string>> {
  const executed = (await earlierReport()).filter(({ verdict }) => verdict !== "unavailable");
  const known = new Set(executed.map(({ id }) => id));
  // Identifying a program may mean bundling it, which is slow.
  if (known.size === 0) return new Set(runs.map(({ id }) => id));
  const pipeline = openPipeline(runs);
  const memory = await openMemory(await programsOf(runs, provided), pipeline);
  const stale = new Set<string>();
  for (const run of runs) {
    if (!known.has(run.id) || (await memory.recall(pipeline.current(run))) === undefined)
      stale.add(run.id);
  }
  return stale;
}

/** Returns the ids of the runs that read one of these files (paths from the project's root). */
export function readersOf(files: ReadonlySet<string>, runs: readonly Run[]): ReadonlySet<string> {
  const readers = runs.filter((run) => [...files].some((file) => mayRead(run, file)));
  return new Set(readers.map(({ id }) => id));
}

/** Returns whether a file of the project is an input of a run, or would become one. */
function mayRead({ materials, globs = [], absent = [] }: Run, file: string): boolean {
  if (materials.some(({ name, from }) => name === file && from === undefined)) return true;
  const isOwn = [acceptedFolder, artifactsFolder].some((each) => isWithin(file, each));
  return absent.includes(file) || (!isOwn && globs.some((glob) => matchesGlob(glob, file)));
}
