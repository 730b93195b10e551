import { printError, printLine } from "@receipts/command-line/terminal.ts";
import { encodeManifest } from "@receipts/formats/engine/manifest.ts";
import { acceptable } from "../accepting/acceptable.ts";
import { changesOf } from "../accepting/changes.ts";
import { changesMarkdown } from "../accepting/markdown.ts";
import { changesPage } from "../accepting/page.ts";
import { checkMarkedFiles } from "../markdown/marked-files.ts";
import { guardAgainstEdits, saveEdited } from "../ownership/edit-file.ts";
import { writeAcceptReports } from "../ownership/reports.ts";
import { acceptedFolder, manifestPath, reportsFolder } from "../project.ts";
import { writeAccepted } from "../runs/accepted.ts";
import type { Judged } from "../runs/compare.ts";
import { explanation, findingsReport, progressLine } from "../runs/report.ts";
import { rerunAll } from "../runs/rerun-all.ts";
import type { Provided } from "../runs/starting/provided.ts";
import { toolChanges } from "../runs/tools.ts";

const pagePath = `${reportsFolder}/accepted.html`;

type Options = {
  readonly provided: Provided;
  /** Reports what would change, and accepts nothing. */
  readonly previewOnly: boolean;
};

/** Tells whether this is a workflow, which must not accept results. */
export function isWorkflow(environment: NodeJS.ProcessEnv): boolean {
  return environment["CI"] !== undefined || environment["GITHUB_ACTIONS"] !== undefined;
}

/**
 * Executes the named runs, or all, accepts their results, and reports the changes as HTML and Markdown.
 * Returns the exit status.
 */
export async function accept(
  ids: readonly string[],
  { provided, previewOnly }: Options,
): Promise<number> {
  const checkUnedited = guardAgainstEdits(manifestPath);
  const done = await rerunAll({
    provided,
    only: (id) => ids.length === 0 || ids.includes(id),
    twice: true,
    onJudged: (each) => printLine(progressLine(each)),
  });
  const unknown = ids.filter((id) => !done.judged.some(({ row }) => row.id === id));
  if (unknown.length > 0) {
    printError(`accept: unknown run ${unknown.join(", ")}. See ${manifestPath} for the run IDs.`);
    return 2;
  }
  const { rejected, accepted } = acceptable(done);
  const { judged, executions, before, after } = accepted;
  const changes = await changesOf(judged, executions, before.runs);
  writeAcceptReports(changesPage(changes), changesMarkdown(changes));
  if (previewOnly) {
    printLine(`\nNothing was accepted. See ${pagePath} for the changes.`);
    return reportRejected(rejected);
  }
  for (const { row, verdict, findings } of judged) {
    if (verdict === "unknown") printLine(`new: ${row.id}`);
    else if (verdict !== "good") printLine(`\n${findingsReport({ row, verdict, findings })}`);
  }
  const results = judged.flatMap(({ row }) => {
    const execution = executions.get(row.id);
    return execution === undefined ? [] : [[row, execution] as const];
  });
  checkUnedited();
  writeAccepted(results, before.runs);
  saveEdited(manifestPath, encodeManifest(after));
  for (const [row] of results) {
    for (const change of toolChanges(row)) printLine(`${row.id}: recorded ${change}`);
  }
  const { stale, errors } = await checkMarkedFiles(accepted, { write: true });
  for (const sentence of stale) printLine(sentence);
  const changed = judged.filter(
    ({ row, verdict }) => verdict !== "good" && executions.has(row.id),
  ).length;
  printLine(
    `\n${changed} of ${done.judged.length} results accepted. Review the changes in ${pagePath}, or with: git diff ${manifestPath} ${acceptedFolder}`,
  );
  for (const sentence of errors) printError(sentence);
  return Math.max(reportRejected(rejected), errors.length > 0 ? 1 : 0);
}

/** Explains why runs cannot be accepted, and returns the exit status. */
function reportRejected(rejected: readonly Judged[]): number {
  if (rejected.length === 0) return 0;
  for (const each of rejected) printLine(`\n${explanation(each)}`);
  const ids = rejected.map(({ row }) => row.id).join(", ");
  printError(
    `\naccept: ${ids} cannot be accepted, and stayed unchanged. Fix the errors above, then accept again.`,
  );
  return 1;
}
