import { isWithheld, type Run } from "@receipts/formats/engine/manifest.ts";
import { listPlacedDigests } from "../../ownership/placed-files.ts";
import { everyFile, isGlob, matchesGlob } from "../../paths/globs.ts";
import { type ListedOutput, listPublicOutputs, listRunOutputs } from "../../paths/outputs.ts";
import { formatAcceptCommand, formatFileArgument } from "../../privacy/accept-command.ts";
import { findWithheldFiles, type WithheldFiles } from "../../privacy/withheld-files.ts";
import { root } from "../../project.ts";
import { isUnaccepted } from "../../runs/comparison/compare.ts";
import { failRun, type RunResult } from "../../runs/comparison/compare-run.ts";
import type { Execution } from "../../runs/execution/execution.ts";
import { isUnreadOutput } from "../../runs/inputs/assumed-inputs.ts";
import { listProducers } from "../../runs/inputs/run-graph.ts";
import { createRerunResult } from "../../runs/report/rerun-result.ts";
import { type AcceptSettings, splitAcceptable, withSettings } from "../acceptable.ts";
import { isNamedInput } from "../named-inputs.ts";
import type { SettledRuns } from "../settling/settle-runs.ts";

// A wildcard can match a withheld output that did not exist when its author wrote it. Withholding the run's results
// would not be enough, because its readers would still publish their content.

/**
 * Fails each run that would bring a new withheld output into a public result without consent, and its readers. Returns
 * the results, and the settings without the choices to publish an output of those runs.
 */
export function refuseWithheldReads(
  { results, file }: SettledRuns,
  settings: AcceptSettings,
  isSelected: (id: string) => boolean,
): { readonly results: readonly RunResult[]; readonly settings: AcceptSettings } {
  const entries = new Map(file.manifest.runs.map((run) => [run.id, run]));
  const getEntry = (run: Run) => entries.get(run.id) ?? run;
  const listed = new Set(file.manifest.withheld);
  // The glob `**` can gain a file that leaves the result unchanged.
  const unchanged = new Set(
    results.flatMap(({ comparison: { run, verdict } }) => (verdict === "good" ? run.id : [])),
  );
  const listAdded = (run: Run) => [
    ...listNewReads(run, getEntry(run)),
    ...(unchanged.has(run.id) ? [] : listNewLeftovers(run, getEntry(run), listed)),
  ];
  const hasNewReads = (run: Run) => run.observed && listAdded(run).length > 0;
  if (!results.some(({ comparison }) => hasNewReads(comparison.run))) return { results, settings };
  const { after, executions } = withSettings(
    splitAcceptable(createRerunResult(results, file)).accepted,
    settings,
  );
  const withheld = findWithheldFiles(after.runs, root);
  const executed = after.runs.filter(({ id }) => executions.has(id));
  const reasons = new Map<string, string>();
  for (const run of executed.filter(hasNewReads)) {
    const names = findUnintendedReads(
      listAdded(run),
      { run, entry: getEntry(run) },
      executions.get(run.id),
      withheld,
    );
    if (names.length > 0 && !hasConsent(run, getEntry(run), settings))
      reasons.set(run.id, formatRefusal(run, names));
  }
  for (const [id, reason] of reasons) {
    // A producer that was not named has no report of its own.
    const inherited = `reads from ${id}, which ${isSelected(id) ? "was not accepted" : reason}`;
    for (const run of executed.filter(
      (it) => !reasons.has(it.id) && listProducers(it).includes(id),
    ))
      reasons.set(run.id, inherited);
  }
  const refused = executed.filter(({ id }) => reasons.has(id)).flatMap(listRunOutputs);
  return {
    results: results.map((result) => {
      const reason = reasons.get(result.comparison.run.id);
      return reason === undefined ? result : failRun(getEntry(result.comparison.run), reason);
    }),
    settings: {
      ...settings,
      publish: settings.publish.filter((name) => !refused.some(({ path }) => path === name)),
    },
  };
}

/** Lists the outputs that a run uses, and has not been accepted with. */
function listNewReads(run: Run, entry: Run): readonly string[] {
  const known = new Set(listAcceptedReads(entry).flatMap(({ name, from }) => (from ? name : [])));
  return run.materials
    .filter((it) => it.from && !known.has(it.name) && !(run.recorded && isUnreadOutput(run, it)))
    .map(({ name }) => name);
}

function listAcceptedReads(entry: Run): Run["materials"] {
  return entry.materials.filter((input) => input.digest && !isUnreadOutput(entry, input));
}

/**
 * Lists the new sources that may be copies of former outputs, which are `listed` as withheld. So are former inputs, which
 * `add` has just shown to the author of a new run.
 */
function listNewLeftovers(run: Run, entry: Run, listed: ReadonlySet<string>): readonly string[] {
  const known = new Set(listAcceptedReads(entry).map((it) => it.name));
  const names = run.materials
    .filter(({ name, from }) => !from && !known.has(name) && listed.has(name.normalize()))
    .map(({ name }) => name);
  if (names.length === 0 || !isUnaccepted(entry)) return names;
  const placed = listPlacedDigests();
  return names.filter((name) => placed.has(name));
}

function findUnintendedReads(
  names: readonly string[],
  { run, entry }: Readonly<Record<"run" | "entry", Run>>,
  execution: Execution | undefined,
  { inputs }: WithheldFiles,
): readonly string[] {
  const isPrivate = (name: string) => inputs.has(name) && !inputs.get(name)?.isOnlyUnread;
  const added = names.filter(isPrivate);
  // A source may have been public before a run started to write it.
  const known = listAcceptedReads(entry).filter(
    (input) => isPrivate(input.name) && (isWithheld(input) || !added.includes(input.name)),
  );
  const wildcards = (run.globs ?? []).filter((glob) => glob !== everyFile && isGlob(glob));
  return added.filter((name) => {
    const globs = wildcards.filter((glob) => matchesGlob(glob, name));
    if (globs.length === 0) return !isNamedInput(name, run, execution);
    return !globs.some((glob) => known.some((input) => matchesGlob(glob, input.name)));
  });
}

/** A `--publish` counts in this command and in a run's first `add`. One from an earlier `accept` was meant for other inputs. */
function hasConsent(run: Run, entry: Run, { publish }: AcceptSettings): boolean {
  const added = listRunOutputs(entry).filter((output) => output.publish && !output.digest);
  const chosen = [...publish, ...added.map(({ path }) => path)];
  return listPublicOutputs(run).every(({ path }) => chosen.includes(path));
}

function formatRefusal(run: Run, names: readonly string[]): string {
  const toFlag = ({ part, path, file }: ListedOutput) =>
    `--publish ${part === "product" ? formatFileArgument(path) : file}`;
  const command = [formatAcceptCommand(run.id), ...listPublicOutputs(run).map(toFlag)].join(" ");
  const leftovers = run.materials.filter(({ name, from }) => !from && names.includes(name));
  const fix =
    leftovers.length > 0
      ? `No run writes ${leftovers.map(({ name }) => name).join(", ")}: move or delete that file, or change the command`
      : "Change the command, or write that file elsewhere and delete its old copy";
  return `now uses the withheld ${names.join(", ")}, perhaps through a wildcard, and its results are public. ${fix}. If the results may be public: ${command}`;
}
