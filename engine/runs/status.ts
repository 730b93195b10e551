import { isWithheld, type Run } from "@receipts/formats/engine/manifest.ts";
import { getOutputPath } from "../paths/outputs.ts";
import { inRoot } from "../project.ts";
import { getAcceptedPath, readAcceptedFiles } from "./comparison/accepted-files.ts";
import { describeAcceptedMismatch, findChangedInputs, isUnaccepted } from "./comparison/compare.ts";
import { compareWithEntry } from "./comparison/compare-run.ts";
import { findEntryChanges } from "./comparison/entry-changes.ts";
import {
  describeStaleCopy,
  findDifferingCopies,
  isRefreshable,
  isStale,
} from "./comparison/output-copies.ts";
import { findInstalledTracer } from "./execution/tracing/strace.ts";
import { hasAssumedInputs, isIncidentalInput, withAssumedInputs } from "./inputs/assumed-inputs.ts";
import { type InputContent, readContent } from "./inputs/content.ts";
import { type ResolvedRun, resolveRun } from "./inputs/resolve-run.ts";
import { createRunGraph, type RunGraph, runInDependencyOrder } from "./inputs/run-graph.ts";
import type { ManifestFile } from "./manifest/manifest-file.ts";
import { getRunOptions } from "./manifest/run-options.ts";
import { openPipeline, type Pipeline } from "./pipeline.ts";
import type { ProgramSet, RunProvider } from "./programs/provider.ts";
import { findToolChanges } from "./programs/tools.ts";
import { checkRecordedRun } from "./recorded/check-recorded.ts";
import { describeListingChanges } from "./recorded/listings.ts";
import { formatFinding } from "./report/report.ts";
import { UnavailableError } from "./requirements.ts";

/**
 * `current`: the cached execution matches the accepted result. `stale`: `rerun` would fail. `unverified`: the
 * inputs are the accepted ones, but this machine has no execution of the run as it is now. `recorded`: a
 * recorded run passes the check of its digests.
 */
export const runStates = ["current", "stale", "unverified", "recorded"] as const;

export type RunStatus = {
  readonly id: string;
  readonly state: (typeof runStates)[number];
  readonly reasons: readonly string[];
};

/** Determines each run's state with the inputs, cache and comparison stages. Executes no run. */
export async function getRunStatuses({ manifest, text }: ManifestFile, provider: RunProvider) {
  const graph = createRunGraph(manifest.runs);
  const pipeline = await openPipeline(graph, provider);
  const statuses = new Map<string, RunStatus>();
  await runInDependencyOrder(manifest.runs, graph, async (run) => {
    const own = run.recorded
      ? getRecordedStatus(run, pipeline, text)
      : getStatus(resolveRun(run, graph), pipeline, text);
    // A run is not known to be current while a run that it reads from is not.
    const producers = graph.getProducers(run.id).flatMap((id) => statuses.get(id) ?? []);
    const pending = producers
      .filter(({ state }) => state !== "current" && state !== "recorded")
      .map(({ id, state }) => `reads from ${id}, which is ${state}`);
    const state = own.state === "current" && pending.length > 0 ? "unverified" : own.state;
    statuses.set(run.id, { id: run.id, state, reasons: [...own.reasons, ...pending] });
  });
  return manifest.runs.flatMap(({ id }) => statuses.get(id) ?? []);
}

function getRecordedStatus(
  run: Run,
  pipeline: Pipeline,
  manifestText: string,
): Omit<RunStatus, "id"> {
  const { comparison, accepted } = checkRecordedRun(run, { ...pipeline, manifestText });
  const { verdict, findings } = pipeline.redact(comparison);
  const copies = describeStaleCopies(run, accepted?.products ?? new Map(), pipeline);
  const state = verdict === "recorded" && copies.length === 0 ? "recorded" : "stale";
  const listed =
    verdict === "recorded" ? describeListingChanges(run, pipeline.graph.getView(run)) : [];
  return { state, reasons: [...findings.map(formatFinding), ...copies, ...listed] };
}

function describeStaleCopies(
  run: Run,
  products: ReadonlyMap<string, Buffer>,
  { getPlaces }: Pipeline,
): readonly string[] {
  return findDifferingCopies(run, products, getPlaces)
    .filter((copy) => isStale(copy) && !isRefreshable(copy))
    .map((copy) => `output ${copy.name}: ${describeStaleCopy(copy)}`);
}

function getStatus(resolved: ResolvedRun, pipeline: Pipeline, text: string): Omit<RunStatus, "id"> {
  const { entry } = resolved;
  const missing = findMissingTool(entry, pipeline.programs);
  const notes = missing ? [missing] : findToolChanges(entry).map((it) => `this machine has ${it}`);
  if (isUnaccepted(entry)) return { state: "stale", reasons: ["no accepted result yet", ...notes] };
  const inputs = describeChangedInputs(resolved, pipeline.graph);
  // Only an execution can show whether an assumed input matters.
  const isDecisive =
    missing !== undefined || (inputs.length > 0 && hasChangedSource(resolved, pipeline.graph));
  const others = describeOtherChanges(resolved);
  if (others.length > 0 || (isDecisive && inputs.length > 0)) {
    return { state: "stale", reasons: [...new Set([...inputs, ...others]), ...notes] };
  }
  const cached = missing === undefined ? pipeline.cache.get(resolved) : undefined;
  const { products } = cached?.execution ?? readAcceptedFiles(entry).outputs;
  const copies = describeStaleCopies(entry, products, pipeline);
  if (copies.length > 0) return { state: "stale", reasons: [...copies, ...notes] };
  if (cached === undefined) {
    const reason =
      getRunOptions(entry).isTraced && findInstalledTracer() === undefined
        ? "without strace, only an execution can show that it is current"
        : "not executed on this machine with its current command, program and inputs";
    return { state: "unverified", reasons: [reason, ...inputs, ...notes] };
  }
  const { verdict, findings } = pipeline.redact(
    compareWithEntry(entry, cached.run, cached.execution, text),
  );
  const reasons = [...findings.map((each) => `last execution: ${formatFinding(each)}`), ...notes];
  return { state: verdict === "good" ? "current" : "stale", reasons };
}

/** Returns whether an input changed that is neither assumed nor incidental. */
function hasChangedSource(resolved: ResolvedRun, graph: RunGraph): boolean {
  const { entry, run } = resolved;
  if (hasAssumedInputs(entry)) return false;
  if (findEntryChanges(withAssumedInputs(entry, run), run).length > 0) return true;
  const sources = {
    ...entry,
    materials: entry.materials.filter((it) => !isIncidentalInput(entry, it)),
  };
  return describeChangedInputs({ ...resolved, entry: sources, run: sources }, graph).length > 0;
}

function findMissingTool(run: Run, programs: ProgramSet): string | undefined {
  try {
    programs.get(run);
    return undefined;
  } catch (error) {
    if (error instanceof UnavailableError) return error.message;
    throw error;
  }
}

/** Describes the inputs that do not match the manifest. */
function describeChangedInputs({ entry, run }: ResolvedRun, graph: RunGraph): readonly string[] {
  const declared = findEntryChanges(entry, run);
  if (declared.length > 0) return declared.map(formatFinding);
  const materials = new Map<string, InputContent>();
  for (const { name, from } of entry.materials) {
    try {
      materials.set(name, from ? graph.readOutput(from, name) : readContent(inRoot(name)));
    } catch {
      // It is reported as missing.
    }
  }
  // Only an execution on this machine provides a withheld output.
  const withheld = graph.runs.flatMap((it) =>
    it.products.filter(isWithheld).map((output) => getOutputPath(it, output)),
  );
  const known = entry.materials.filter(
    ({ name, from }) => materials.has(name) || !from || !withheld.includes(name),
  );
  return findChangedInputs({ ...entry, materials: known }, materials).map((each) =>
    materials.has(each.name) ? formatFinding(each) : `input ${each.name} is missing or unreadable`,
  );
}

/** Describes the changes that fail a run even if its inputs are assumed: variables and accepted files. */
function describeOtherChanges({ entry, run }: ResolvedRun): readonly string[] {
  const changes = findEntryChanges(withAssumedInputs(entry, run), run).map(formatFinding);
  for (const file of readAcceptedFiles(entry).wrong) {
    changes.push(
      `${getAcceptedPath(entry, file)} ${describeAcceptedMismatch(entry, file).message}`,
    );
  }
  return changes;
}
