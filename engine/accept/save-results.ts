import { printLine } from "@receipts/command-line/terminal.ts";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { keepBackup } from "../ownership/backups.ts";
import { formatAcceptCommand } from "../privacy/accept-command.ts";
import { writeAccepted } from "../runs/comparison/accepted-files.ts";
import { withoutDirectories } from "../runs/inputs/run-graph.ts";
import { saveManifest } from "../runs/manifest/manifest-file.ts";
import type { RerunResult } from "../runs/report/rerun-result.ts";
import { applyCopyPlan, planCopies } from "./copy-updates.ts";
import { checkNotFiltered } from "./filtered-files.ts";
import { checkNotIgnored } from "./ignored-files.ts";
import { removeEmptiedDirectories } from "./settling/emptied-directories.ts";
import type { SettledRuns } from "./settling/settle-runs.ts";

/** Writes `accepted/`, the outputs in their places and the manifest. Throws `UnusableFileError` if a file is in the way. */
export function saveResults(
  { comparisons, executions, before, after }: RerunResult,
  settled: SettledRuns,
): void {
  const results = comparisons.flatMap(({ run }) => {
    const execution = executions.get(run.id);
    return execution === undefined ? [] : [[run, execution] as const];
  });
  checkNotIgnored(results);
  checkNotFiltered(results);
  const leftovers = settled.obsolete.filter(({ run, output }) => !run.products.includes(output));
  const versions = { before: before.runs, after: withoutObsoleteInputs(after.runs, settled) };
  const plan = planCopies(results, versions, leftovers);
  // A backup can fail, so it precedes every change, and is reported even if a later step fails.
  for (const { file, bytes } of plan.backups)
    printLine(`saved    your version of ${file} as ${keepBackup(file, bytes)}`);
  // The manifest identifies the old files, so it changes last: an interrupted command can be repeated.
  writeAccepted(results, before.runs);
  const { emptied } = settled.graph;
  const lines = [
    ...applyCopyPlan(plan),
    ...removeEmptiedDirectories(settled.obsolete, emptied, after.runs),
  ];
  // A listed directory is created for every execution, so it must also leave the runs that were not named.
  const entries = new Map(before.runs.map((run) => [run.id, run]));
  const runs = after.runs.map((run) => withoutDirectories(run, emptied, entries.get(run.id)));
  saveManifest({ ...after, runs });
  for (const { id } of runs.filter((run, at) => run !== after.runs[at] && !executions.has(run.id)))
    lines.push(`${id} has lost an emptied directory. Accept it too: ${formatAcceptCommand(id)}`);
  for (const line of lines) printLine(line);
}

/** A run that differs only in isolation is rejected, but its command has succeeded without the obsolete copies. */
function withoutObsoleteInputs(
  runs: readonly Run[],
  { results, obsolete }: SettledRuns,
): readonly Run[] {
  const files = new Set(obsolete.map(({ file }) => file));
  const ids = results.flatMap(({ comparison: { run, findings } }) =>
    findings.some(({ code }) => code === "differs-in-isolation") ? run.id : [],
  );
  return runs.map((run) =>
    ids.includes(run.id)
      ? { ...run, materials: run.materials.filter(({ name }) => !files.has(name)) }
      : run,
  );
}
