import { CannotRunError } from "@receipts/command-line/context.ts";
import { printLine } from "@receipts/command-line/terminal.ts";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { manifestPath } from "../project.ts";
import { isUnaccepted } from "../runs/comparison/compare.ts";
import { hasAssumedInputs, isPackageFile } from "../runs/inputs/assumed-inputs.ts";
import { createRunGraph } from "../runs/inputs/run-graph.ts";
import { type ManifestFile, saveManifest } from "../runs/manifest/manifest-file.ts";
import { openPipeline, type Pipeline } from "../runs/pipeline.ts";
import type { RunProvider } from "../runs/programs/provider.ts";
import { checkRecordedRun } from "../runs/recorded/check-recorded.ts";
import {
  findListingChanges,
  withConfirmedListings,
  withListingsOf,
} from "../runs/recorded/listings.ts";
import { findPendingRun, updatePendingRun } from "../runs/recorded/recordings.ts";
import { isSealed, withSeal } from "../runs/recorded/seal.ts";
import { writeVerdicts } from "../runs/report/artifacts.ts";
import { formatFinding, formatFindings } from "../runs/report/report.ts";
import { findDirectoriesToPin, findUnacceptedInputs } from "./converted-listings.ts";
import { checkMarkedFiles } from "./marked-files.ts";

export type RunKind = "recorded" | "historical" | "rerun";

/** `pending` replaces a recording that is not accepted yet. */
type Conversion = { readonly run: Run; readonly notes: readonly string[]; readonly pending?: Run };

/** Changes the kind of accepted runs, or confirms the listings of recorded ones. Executes nothing. Throws `CannotRunError` before any change. */
export async function convertRuns(
  named: readonly Run[],
  kind: RunKind,
  { manifest, text }: ManifestFile,
  provider: RunProvider,
): Promise<void> {
  const pipeline = await openPipeline(createRunGraph(manifest.runs), provider, []);
  const converted = new Map(named.map((run) => [run.id, convertRun(run, kind, pipeline, text)]));
  const after = {
    ...manifest,
    runs: manifest.runs.map((run) => converted.get(run.id)?.run ?? run),
  };
  // Saving the cache drops the runs that are still recorded, and no earlier verdict may outlive the conversion.
  pipeline.cache.save();
  writeVerdicts(
    named.map(({ id }) => ({ id, verdict: "unavailable", findings: [] })),
    after,
  );
  saveManifest(after);
  for (const entry of named) {
    const { id, materials } = entry;
    const { run = entry, notes = [], pending } = converted.get(id) ?? {};
    for (const note of notes) printLine(note);
    if (pending) {
      updatePendingRun(entry, pending);
      printLine(`${id} is not accepted yet. Accept it: npx --no -- receipts accept ${id}`);
      continue;
    }
    const kept = run.materials.map(({ name }) => name);
    printLine(
      kind === "rerun"
        ? `${id} is rerun from now on. Execute it: npx --no -- receipts rerun ${id}`
        : `${id} is now a ${kind} run. Its accepted result stays, and is not rerun.`,
    );
    for (const { name } of materials.filter((input) => !kept.includes(input.name)))
      printLine(`  ${name} is no longer an input, so that libraries can be upgraded.`);
  }
  const results = { after, executions: new Map(), unavailable: new Map() };
  const { stale, errors, warnings } = await checkMarkedFiles(results, { write: true });
  for (const message of [...stale, ...warnings, ...errors]) printLine(message);
  printLine(`Commit ${manifestPath}${stale.length > 0 ? ", with the changed pages" : ""}.`);
}

function convertRun(
  entry: Run,
  kind: RunKind,
  pipeline: Pipeline,
  manifestText: string,
): Conversion {
  if (kind === "rerun" && !entry.recorded) return { run: entry, notes: [] };
  const pending = kind === "recorded" && !isSealed(entry) ? findPendingRun(entry) : undefined;
  const unaccepted = pending && confirmListings(pending, pipeline);
  if (unaccepted?.notes.length) return { ...unaccepted, run: entry, pending: unaccepted.run };
  checkConvertible(entry, kind);
  // A result that is recorded already may age after its inputs have changed.
  if (entry.recorded && kind === "historical") {
    const run = withKind(entry, kind);
    checkUnchanged(run, pipeline, manifestText);
    return { run, notes: [] };
  }
  const { run, notes } = entry.recorded
    ? confirmListings(entry, pipeline)
    : pinListings(entry, pipeline, manifestText);
  checkUnchanged(withKind(run, "recorded"), pipeline, manifestText);
  return { run: withKind(run, kind), notes: kind === "rerun" ? [] : notes };
}

function withKind({ recorded = {}, ...run }: Run, kind: RunKind): Run {
  if (kind === "rerun") return run;
  const { historical: _, ...strict } = recorded;
  return { ...run, recorded: kind === "historical" ? { ...strict, historical: true } : strict };
}

function createRefusal({ id }: Run, problem: string): CannotRunError {
  return new CannotRunError(`accept: ${id} ${problem}\nNothing was converted.`);
}

function checkConvertible(entry: Run, kind: RunKind): void {
  if (isUnaccepted(entry)) throw createRefusal(entry, "has no accepted result. Accept it first.");
  if (entry.browser)
    throw createRefusal(
      entry,
      `is repeated in browsers. Remove "browser" from its entry in ${manifestPath}.`,
    );
  if (!entry.recorded && kind === "recorded" && hasAssumedInputs(entry))
    throw createRefusal(
      entry,
      "has every file as an input, so any edit would fail it. Add it again with --reads.",
    );
}

function checkUnchanged(run: Run, pipeline: Pipeline, manifestText: string): void {
  const { comparison } = checkRecordedRun(run, { ...pipeline, manifestText });
  if (comparison.verdict === "recorded") return;
  const findings = formatFindings(pipeline.redact(comparison), "changed");
  throw createRefusal(
    run,
    `has changed since it was accepted. Restore its files, or accept a new result first.\n${findings}`,
  );
}

/** Makes an accepted run a recorded one. Nothing shows which commit had its tools and libraries, so none is named. */
function pinListings(entry: Run, pipeline: Pipeline, manifestText: string): Conversion {
  const { directories, isVerified } = findDirectoriesToPin(entry, pipeline, manifestText);
  const added = findUnacceptedInputs(entry, pipeline).join(", ");
  if (added !== "")
    throw createRefusal(
      entry,
      `now also reads ${added}. Remove that, or accept a new result first.`,
    );
  const run = withListingsOf(
    withoutPackageFiles(entry),
    directories,
    pipeline.graph.getView(entry),
  );
  const names = run.recorded?.listings?.map(({ directory }) => `${directory}/`).join(", ");
  const warning = `warning: ${entry.id} is not known to pass with its present files and tools. A file that was added to ${names} since it was accepted may have outdated its result. To check, convert it back with --as rerun, rerun it, and convert it again.`;
  const notes = isVerified ? [] : [warning];
  return { run: withSeal(run, run.recorded ?? {}), notes };
}

/** Declares that the result does not depend on the entries that came or went. A broken seal stays broken. */
function confirmListings(entry: Run, { graph }: Pipeline): Conversion {
  const view = graph.getView(entry);
  const changes = isSealed(entry) ? findListingChanges(entry, view) : [];
  if (changes.length === 0) return { run: entry, notes: [] };
  const run = withConfirmedListings(entry, view);
  const notes = [
    `You declare that the result of ${entry.id} does not depend on these changes:`,
    ...changes.map(({ finding }) => `  ${formatFinding(finding)}`),
  ];
  return { run: withSeal(run, run.recorded ?? {}), notes };
}

/** Their digests do not belong to the accepted result: a run that is rerun passes after they change. */
function withoutPackageFiles(run: Run): Run {
  return { ...run, materials: run.materials.filter((input) => !isPackageFile(run, input)) };
}
