import { isDeepStrictEqual } from "node:util";
import { CannotRunError } from "@receipts/command-line/context.ts";
import { printLine } from "@receipts/command-line/terminal.ts";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { isPackageFileName } from "@receipts/formats/engine/package-files.ts";
import { manifestPath } from "../project.ts";
import { isUnaccepted } from "../runs/comparison/compare.ts";
import type { Finding } from "../runs/comparison/finding.ts";
import { hasAssumedInputs } from "../runs/inputs/assumed-inputs.ts";
import { createRunGraph } from "../runs/inputs/run-graph.ts";
import { type ManifestFile, saveManifest } from "../runs/manifest/manifest-file.ts";
import { openPipeline, type Pipeline } from "../runs/pipeline.ts";
import type { RunProvider } from "../runs/programs/provider.ts";
import { checkInputs } from "../runs/recorded/check-inputs.ts";
import { checkRecordedRun } from "../runs/recorded/check-recorded.ts";
import {
  findListingChanges,
  withConfirmedListings,
  withListingsOf,
} from "../runs/recorded/listings.ts";
import { findPendingRun, updatePendingRun } from "../runs/recorded/recordings.ts";
import { isSealed, withSeal } from "../runs/recorded/seal.ts";
import {
  isConfirmable,
  isUpgrade,
  withConfirmedEdits,
  withUpgradableInputs,
} from "../runs/recorded/upgrades.ts";
import { writeVerdicts } from "../runs/report/artifacts.ts";
import { formatFinding, formatFindings } from "../runs/report/report.ts";
import {
  findDirectoriesToPin,
  findUnacceptedInputs,
  hasFailedLastRerun,
} from "./converted-listings.ts";
import { checkMarkedFiles } from "./marked-files.ts";

export type RunKind = "recorded" | "historical" | "rerun";

/** `pending` replaces a recording that is not accepted yet. */
type Conversion = { readonly run: Run; readonly notes: readonly string[]; readonly pending?: Run };

/** Changes the kind of accepted runs, or confirms changes around recorded ones. Executes nothing. Throws `CannotRunError` before any change. */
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
    const { id } = entry;
    const { notes = [], pending } = converted.get(id) ?? {};
    for (const note of notes) printLine(note);
    if (pending) {
      updatePendingRun(entry, pending);
      printLine(`${id} is not accepted yet. Accept it: npx --no -- receipts accept ${id}`);
      continue;
    }
    printLine(formatOutcome(entry, kind));
  }
  const results = { after, executions: new Map(), unavailable: new Map() };
  const { stale, errors, warnings } = await checkMarkedFiles(results, { write: true });
  for (const message of [...stale, ...warnings, ...errors]) printLine(message);
  if (stale.length === 0 && isDeepStrictEqual(after, manifest)) return;
  printLine(`Commit ${manifestPath}${stale.length > 0 ? ", with the changed pages" : ""}.`);
}

function formatOutcome({ id, recorded }: Run, kind: RunKind): string {
  if (kind === "rerun")
    return `${id} is rerun from now on. Execute it: npx --no -- receipts rerun ${id}`;
  return recorded && Boolean(recorded.historical) === (kind === "historical")
    ? `${id} is already a ${kind} run. Its accepted result stays.`
    : `${id} is now a ${kind} run. Its accepted result stays, and is not rerun.`;
}

function convertRun(
  entry: Run,
  kind: RunKind,
  pipeline: Pipeline,
  manifestText: string,
): Conversion {
  if (kind === "rerun" && !entry.recorded) return { run: entry, notes: [] };
  const pending = kind === "recorded" && !isSealed(entry) ? findPendingRun(entry) : undefined;
  const unaccepted = pending && confirmChanges(pending, pipeline);
  if (unaccepted?.notes.length) return { ...unaccepted, run: entry, pending: unaccepted.run };
  checkConvertible(entry, kind);
  // A result that is recorded already may age after its inputs have changed.
  if (entry.recorded && kind === "historical") {
    const run = withKind(entry, kind);
    checkUnchanged(run, pipeline, manifestText);
    return { run, notes: [] };
  }
  const { run, notes } = entry.recorded
    ? confirmChanges(entry, pipeline)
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
  const { graph } = pipeline;
  const listed = withListingsOf(entry, directories, graph.getView(entry));
  const pinned = withUpgradableInputs(
    listed,
    checkInputs(listed, graph).materials,
    isPackageFileName,
  );
  // A run that is rerun passes after an edit of these files, so its accepted digests may be older.
  const edits = findPackageEdits(pinned, pipeline).filter(({ name }) => isPackageFileName(name));
  const run = withConfirmedEdits(
    pinned,
    edits.map(({ name }) => name),
  );
  const notes = isVerified ? [] : [formatUnverified(run), ...formatDeclaration(entry, edits)];
  return { run: withSeal(run, run.recorded ?? {}), notes };
}

function formatUnverified(run: Run): string {
  if (hasFailedLastRerun(run))
    return `warning: ${run.id} no longer gives its accepted result: its last rerun failed or gave another one. The old result stays published. To publish a new one: npx --no -- receipts accept ${run.id} --record`;
  const names = run.recorded?.listings?.map(({ directory }) => `${directory}/`).join(", ");
  return `warning: ${run.id} is not known to pass with its present files and tools. A file that was added to ${names} since it was accepted may have outdated its result. To check, convert it back with --as rerun, rerun it, and convert it again.`;
}

/** Declares that the result does not depend on the entries that came or went, or on the edits of package files. A broken seal stays broken. */
function confirmChanges(entry: Run, pipeline: Pipeline): Conversion {
  if (!isSealed(entry)) return { run: entry, notes: [] };
  const view = pipeline.graph.getView(entry);
  const edits = findPackageEdits(entry, pipeline);
  const changes = [...findListingChanges(entry, view).map(({ finding }) => finding), ...edits];
  if (changes.length === 0) return { run: entry, notes: [] };
  const run = withConfirmedEdits(
    withConfirmedListings(entry, view),
    edits.map(({ name }) => name),
  );
  return { run: withSeal(run, run.recorded ?? {}), notes: formatDeclaration(entry, changes) };
}

function findPackageEdits(run: Run, { graph }: Pipeline): readonly Finding[] {
  const { changes } = checkInputs(run, graph);
  return changes.filter(({ name }) => isConfirmable(run, name) && !isUpgrade(run, name));
}

function formatDeclaration({ id }: Run, changes: readonly Finding[]): readonly string[] {
  if (changes.length === 0) return [];
  return [
    `You declare that the result of ${id} does not depend on these changes:`,
    ...changes.map((finding) => `  ${formatFinding(finding)}`),
  ];
}
