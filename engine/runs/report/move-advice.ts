import type { Run } from "@receipts/formats/engine/manifest.ts";
import { manifestPath } from "../../project.ts";
import type { RunComparison } from "../comparison/compare.ts";
import { createFinding } from "../comparison/finding.ts";
import { findMovedDirectory } from "../inputs/moved-directory.ts";
import { getKindOnDisk } from "../inputs/project-view.ts";
import { formatAddAgain, formatAddCommand, withMovedSettings } from "./add-command.ts";

/** Adds the repair to the findings of an unsuccessful run whose directory has moved, or whose private input is gone. */
export function withMoveAdvice(
  entry: Run,
  comparison: RunComparison,
  runs: readonly Run[],
): RunComparison {
  const { findings } = comparison;
  const advice = formatAdvice(entry, comparison, runs);
  if (advice === undefined) return comparison;
  const code = entry.observed ? "must-add-again" : "moved-directory";
  return {
    ...comparison,
    findings: [...findings, createFinding(code, "process", entry.id, advice)],
  };
}

/** Returns the repair of each such run, for the end of a report. */
export function formatMoveRepairs(
  entries: readonly Run[],
  comparisons: readonly RunComparison[],
): readonly string[] {
  const byId = new Map(entries.map((entry) => [entry.id, entry]));
  return comparisons.flatMap((comparison) => {
    const entry = byId.get(comparison.run.id);
    const advice = entry && formatAdvice(entry, comparison, entries);
    return advice === undefined ? [] : [`${comparison.run.id} ${advice}`];
  });
}

function formatAdvice(
  run: Run,
  { verdict, findings }: RunComparison,
  runs: readonly Run[],
): string | undefined {
  if (verdict !== "fail" && verdict !== "bad") return undefined;
  const advice = formatMoveAdvice(run, runs);
  const lacksInput = findings.some(({ code }) => code === "deleted-withheld-input");
  if (advice !== undefined || !run.observed || !lacksInput) return advice;
  return `lacks a withheld input. Restore the file. If the run no longer needs it, ${formatAddAgain(run)}`;
}

/** Returns the repair of a run whose directory has moved. It follows the run's ID. */
export function formatMoveAdvice(run: Run, runs: readonly Run[]): string | undefined {
  const move = findMovedDirectory(run);
  if (move === undefined) {
    const { observed, directory, materials } = run;
    const hadInputs = materials.some(({ name, from }) => !from && name.startsWith(`${directory}/`));
    if (!observed || !hadInputs || getKindOnDisk(directory) !== undefined) return undefined;
    const command = formatAddCommand(run, { from: directory, to: directory });
    return `starts in ${directory}, which is missing. If it has moved, run this in the new directory: ${command}`;
  }
  const problem = `uses ${move.from}, which seems to have moved to ${move.to}`;
  if (!run.observed) return `${problem}. Change its paths in ${manifestPath}`;
  return `${problem}. To repair the run, ${formatAddAgain(withMovedSettings(run, move, runs), move)}`;
}
