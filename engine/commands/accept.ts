import { CannotRunError } from "@receipts/command-line/context.ts";
import { printError, printLine } from "@receipts/command-line/terminal.ts";
import { encodeManifest } from "@receipts/formats/engine/manifest.ts";
import { splitAcceptable } from "../accept/acceptable.ts";
import { collectChanges } from "../accept/changes.ts";
import { formatChangesMarkdown } from "../accept/markdown.ts";
import { renderChangesPage } from "../accept/page.ts";
import { checkMarkedFiles } from "../markdown/marked-files.ts";
import { resolveManifest } from "../merge/resolve-manifest.ts";
import { createEditGuard, saveUserFile } from "../ownership/edit-file.ts";
import { writeAcceptReports } from "../ownership/reports.ts";
import { acceptedDirectory, manifestPath, reportsDirectory } from "../project.ts";
import { writeAccepted } from "../runs/comparison/accepted-files.ts";
import type { RunComparison } from "../runs/comparison/compare.ts";
import { readProjectManifest } from "../runs/manifest/manifest-file.ts";
import { loadProjectProvider, type RunProvider } from "../runs/programs/provider.ts";
import { findToolChanges } from "../runs/programs/tools.ts";
import { formatExplanation, formatFindings, formatProgressLine } from "../runs/report/report.ts";
import { rerunAll } from "../runs/rerun-all.ts";

const pagePath = `${reportsDirectory}/accepted.html`;

type Options = {
  readonly provider: RunProvider;
  /** Reports what would change, and accepts nothing. */
  readonly previewOnly: boolean;
};

/** Accepts the current results of a project's runs, and returns the exit code. */
export async function acceptProject(ids: readonly string[], previewOnly: boolean): Promise<number> {
  const isWorkflow = process.env["CI"] !== undefined || process.env["GITHUB_ACTIONS"] !== undefined;
  if (!previewOnly && !isWorkflow && (await resolveManifest())) {
    printLine(
      `Merged the runs of both branches in ${manifestPath}. After accepting, run: git add ${manifestPath} ${acceptedDirectory}`,
    );
  }
  await readProjectManifest();
  if (isWorkflow) {
    throw new CannotRunError(
      "results cannot be accepted in CI. Run this command locally and commit the changes.",
    );
  }
  return accept(ids, { provider: await loadProjectProvider(), previewOnly });
}

/** Executes the named runs, or all, accepts their results and reports the changes. Returns the exit code. */
export async function accept(
  ids: readonly string[],
  { provider, previewOnly }: Options,
): Promise<number> {
  const checkUnedited = createEditGuard(manifestPath);
  const rerun = await rerunAll({
    provider,
    only: (id) => ids.length === 0 || ids.includes(id),
    twice: true,
    onCompared: (each) => printLine(formatProgressLine(each)),
  });
  const unknown = ids.filter((id) => !rerun.comparisons.some(({ run }) => run.id === id));
  if (unknown.length > 0) {
    printError(`accept: unknown run ${unknown.join(", ")}. See ${manifestPath} for the run IDs.`);
    return 2;
  }
  const { rejected, accepted } = splitAcceptable(rerun);
  const { comparisons, executions, before, after } = accepted;
  const changes = collectChanges(comparisons, executions, before.runs);
  writeAcceptReports(renderChangesPage(changes), formatChangesMarkdown(changes));
  if (previewOnly) {
    printLine(`\nNothing was accepted. See ${pagePath} for the changes.`);
    return reportRejected(rejected);
  }
  for (const each of comparisons) {
    const { run, verdict } = each;
    if (verdict === "unknown") printLine(`new: ${run.id}`);
    else if (verdict !== "good") printLine(`\n${formatFindings(each)}`);
  }
  const results = comparisons.flatMap(({ run }) => {
    const execution = executions.get(run.id);
    return execution === undefined ? [] : [[run, execution] as const];
  });
  checkUnedited();
  writeAccepted(results, before.runs);
  saveUserFile(manifestPath, encodeManifest(after));
  for (const [run] of results) {
    for (const change of findToolChanges(run)) printLine(`${run.id}: recorded ${change}`);
  }
  const { stale, errors, warnings } = await checkMarkedFiles(accepted, { write: true });
  for (const message of [...stale, ...warnings]) printLine(message);

  printLine(
    `\n${changes.length} of ${rerun.comparisons.length} results accepted. Review the changes in ${pagePath}, or with: git diff ${manifestPath} ${acceptedDirectory}`,
  );
  for (const message of errors) printError(message);
  return Math.max(reportRejected(rejected), errors.length > 0 ? 1 : 0);
}

/** Explains why runs cannot be accepted, and returns the exit code. */
function reportRejected(rejected: readonly RunComparison[]): number {
  if (rejected.length === 0) return 0;
  for (const each of rejected) printLine(`\n${formatExplanation(each)}`);
  const ids = rejected.map(({ run }) => run.id).join(", ");
  printError(
    `\naccept: ${ids} cannot be accepted, and stayed unchanged. Fix the errors above, then accept again.`,
  );
  return 1;
}
