import { isWithheld, type Run, type RunOutput } from "@receipts/formats/engine/manifest.ts";
import { sha256 } from "../bytes.ts";
import { readInside } from "../ownership/files.ts";
import { changeFiles } from "../ownership/owned-directory.ts";
import { checkArtifacts, clearArtifacts, getArtifactsStore } from "../ownership/run-files.ts";
import { listRunOutputs } from "../paths/outputs.ts";
import { artifactsDirectory, inRoot } from "../project.ts";
import { readAcceptedOutputs } from "./comparison/accepted-files.ts";
import { isUnaccepted, type RunComparison } from "./comparison/compare.ts";
import { findDifferingCopies, isRefreshable, updateCopies } from "./comparison/output-copies.ts";
import { createPlaceFinder, type Places } from "./comparison/output-places.ts";
import { getOutputFiles, type RunOutputs } from "./execution/execution.ts";
import { passesAsOutput } from "./inputs/passing-content.ts";
import { createRunGraph, withProducers } from "./inputs/run-graph.ts";
import { readManifest } from "./manifest/manifest-file.ts";
import { withExecutionLock } from "./manifest/manifest-lock.ts";
import { loadProjectProvider } from "./programs/provider.ts";
import { readRecordedOutputs } from "./recorded/check-recorded.ts";
import { writeVerdicts } from "./report/artifacts.ts";
import { rerunAll } from "./rerun-all.ts";

/** What the rerun that follows a restoration needs to know about it. */
export type Restoration = {
  /** The IDs of the runs that were executed after the artifacts were cleared. Undefined if they were not cleared. */
  readonly executed: ReadonlySet<string> | undefined;
  /** The outputs that still lack their accepted content in the artifacts directory. */
  readonly unrestored: readonly (StoredOutput & { readonly wasOutdated: boolean })[];
};

/** `name` is relative to the artifacts directory. */
type StoredOutput = Pick<RunOutput, "name" | "digest" | "publish"> & { readonly run: Run };

/**
 * Gives the stored outputs and their ignored copies the content that a passing rerun would. Reports no verdict, because
 * the inputs may not be ready yet. The cache checks the digest of each stored output, so it never takes a restored file
 * for the result of another execution. Without `reuse`, the artifacts directory is cleared first, as in a rerun.
 */
export async function restoreAcceptedOutputs(reuse: boolean): Promise<Restoration> {
  const { manifest } = await readManifest();
  const getPlaces = createPlaceFinder(manifest.runs);
  const runs = manifest.runs.filter((run) => !isUnaccepted(run));
  const restore = (selected: readonly Run[]) => {
    const changed = selected.filter((run) => listUnrestored(run).length > 0);
    // An interruption must not leave accepted outputs under an earlier verdict.
    writeVerdicts([], { ...manifest, runs: manifest.runs.filter((run) => !changed.includes(run)) });
    return selected.filter((run) => restoreRun(run, getPlaces).needsExecution);
  };
  const { outdated, incomplete } = await withExecutionLock(async () => {
    checkArtifacts(manifest.runs, manifest.runs);
    if (!reuse) clearArtifacts(manifest.runs);
    const names = runs.flatMap(listUnrestored).map(({ name }) => name);
    return {
      outdated: new Set(
        names.filter((name) => readInside(inRoot(artifactsDirectory), name)?.length),
      ),
      incomplete: restore(runs).map(({ id }) => id),
    };
  });
  const early = new Set(
    withProducers(incomplete, createRunGraph(manifest.runs)).map(({ id }) => id),
  );
  let executed = new Set<string>();
  if (early.size > 0) {
    const provider = await loadProjectProvider();
    const { executions } = await rerunAll({ provider, only: (id) => early.has(id), reuse });
    executed = new Set(executions.keys());
    // An input that is not ready gives other outputs, which have replaced the accepted ones.
    await withExecutionLock(async () => restore(runs.filter(({ id }) => early.has(id))));
  }
  const unrestored = runs.flatMap(listUnrestored).map((output) => ({
    ...output,
    wasOutdated: outdated.has(output.name),
  }));
  return { executed: reuse ? undefined : executed, unrestored };
}

/** After a passing rerun, returns a warning for each file that the restoration left missing or outdated for its readers. */
export function formatLateOutputWarnings(
  { unrestored }: Restoration,
  comparisons: readonly RunComparison[],
): readonly string[] {
  const getPath = ({ name }: StoredOutput) => `${artifactsDirectory}/${name}`;
  const late = [
    ...unrestored.filter(readStored).map(getPath),
    ...comparisons.flatMap(({ refreshed = [] }) => refreshed),
  ];
  const lacking = unrestored.filter((output) => output.wasOutdated && !readStored(output));
  return [
    ...late.map(
      (file) =>
        `warning  ${file} was written only now, so a page or collection that loaded it earlier is outdated. Prepare the run's inputs before the build, or build again.`,
    ),
    ...lacking.map(
      (output) =>
        `warning  ${getPath(output)} was outdated, and this machine lacks the accepted version of that withheld output. If a page loads it, build where the run was accepted. Otherwise delete it.`,
    ),
  ];
}

/** Writes the outputs whose content is known. `accepted/` lacks withheld outputs, and has placeholders in normalized ones. */
function restoreRun(run: Run, getPlaces: () => Places): { readonly needsExecution: boolean } {
  const outputs = run.recorded ? readRecordedOutputs(run, {}).outputs : readKnownOutputs(run);
  if (outputs === undefined) return { needsExecution: false };
  const unrestored = new Map(listUnrestored(run).map((output) => [output.name, output]));
  // A rerun empties a recorded stream that this machine lacks. That must happen before a page can load the outdated text.
  const isFinal = (name: string, bytes: Buffer) =>
    passesAsOutput(run, unrestored.get(name), sha256(bytes)) ||
    (run.recorded !== undefined && bytes.length === 0);
  const write = new Map(
    [...getOutputFiles(outputs)]
      .map(([file, bytes]) => [`${run.id}/${file}`, bytes] as const)
      .filter(([name, bytes]) => unrestored.has(name) && isFinal(name, bytes)),
  );
  if (write.size > 0) changeFiles(getArtifactsStore([run]), { write });
  const copies = findDifferingCopies(run, outputs.products, getPlaces);
  updateCopies(run, copies, outputs);
  const needsRawText = run.normalize !== undefined && copies.some(isRefreshable);
  return { needsExecution: !run.recorded && (write.size < unrestored.size || needsRawText) };
}

/** Returns the accepted outputs, and the withheld output files that are stored with their accepted content. */
function readKnownOutputs(run: Run): RunOutputs | undefined {
  const accepted = readAcceptedOutputs(run);
  const withheld = run.products.filter(isWithheld).flatMap(({ name, digest, publish }) => {
    const bytes = readStored({ run, name: `${run.id}/${name}`, digest, publish });
    return bytes === undefined ? [] : [[name, bytes] as const];
  });
  return accepted && { ...accepted, products: new Map([...accepted.products, ...withheld]) };
}

function listUnrestored(run: Run): readonly StoredOutput[] {
  return listRunOutputs(run)
    .map(({ file, digest, publish }) => ({ run, name: `${run.id}/${file}`, digest, publish }))
    .filter((output) => readStored(output) === undefined);
}

/** Reads a stored output, if it has its accepted content. */
function readStored(output: StoredOutput): Buffer | undefined {
  const bytes = readInside(inRoot(artifactsDirectory), output.name);
  return bytes && passesAsOutput(output.run, output, sha256(bytes)) ? bytes : undefined;
}
