import type { Manifest, Run } from "@receipts/formats/engine/manifest.ts";
import type { Judged } from "../runs/compare.ts";
import { readManifest } from "../runs/manifest-file.ts";
import { earlierReport, rerunOne, writeArtifacts, writeReport } from "../runs/rerun-all.ts";
import { openMemory } from "../runs/reuse.ts";
import { type Provided, programsOf } from "../runs/starting/provided.ts";

/**
 * Executes some rows and updates `artifacts/`, for the development server. A failed run keeps its last
 * good result. A run whose sources differ from the accepted ones gets the verdict `edited`.
 */
export async function rerunEdited(
  ids: ReadonlySet<string>,
  provided: Provided,
  onJudged: (judged: Judged) => void,
): Promise<void> {
  const { text, manifest } = await readManifest();
  const selected = manifest.runs.filter(({ id }) => ids.has(id));
  const programs = await programsOf(selected, provided);
  const requirements = provided.requirements();
  const memory = await openMemory(programs);
  const rows = [];
  try {
    for (const run of selected) {
      const { judged, execution, accepted } = await rerunOne(run, {
        programs,
        requirements,
        text,
        twice: false,
      });
      if (execution !== undefined) memory.remember(run, execution);
      const said = asEdited(judged);
      const shown = execution ?? accepted;
      if (said.verdict !== "fail" && shown !== undefined) await writeArtifacts(run, shown);
      rows.push({ id: run.id, verdict: said.verdict, findings: [...said.findings] });
      onJudged(said);
    }
  } finally {
    await requirements.close();
  }
  await writeReport({ schema: "receipts.rerun/1", runs: rows }, manifest);
  await memory.save();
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
  const memory = await openMemory(await programsOf(runs, provided));
  const known = new Set((await earlierReport()).map(({ id }) => id));
  const stale = new Set<string>();
  for (const run of runs) {
    if (!known.has(run.id) || (await memory.recall(run)) === undefined) stale.add(run.id);
  }
  return stale;
}

/** Returns the ids of the runs that read one of these files (paths from the project's root). */
export function readersOf(files: ReadonlySet<string>, runs: readonly Run[]): ReadonlySet<string> {
  const readers = runs.filter(({ materials }) => materials.some(({ name }) => files.has(name)));
  return new Set(readers.map(({ id }) => id));
}
