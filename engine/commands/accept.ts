import { complain, say } from "@receipts/command-line/terminal.ts";
import { encodeManifest } from "@receipts/formats/engine/manifest.ts";
import { changesOf } from "../accepting/changes.ts";
import { changesMarkdown } from "../accepting/markdown.ts";
import { changesPage } from "../accepting/page.ts";
import { checkMarkedFiles } from "../markdown/marked-files.ts";
import { saveEdited } from "../ownership/edit-file.ts";
import { writeAcceptReports } from "../ownership/reports.ts";
import { acceptedFolder, manifestPath, reportsFolder } from "../project.ts";
import { writeAccepted } from "../runs/accepted.ts";
import { explanation, progressLine } from "../runs/report.ts";
import { rerunAll } from "../runs/rerun-all.ts";
import type { Provided } from "../runs/starting/provided.ts";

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
  const done = await rerunAll({
    provided,
    only: (id) => ids.length === 0 || ids.includes(id),
    twice: true,
    onJudged: (each) => say(progressLine(each)),
  });
  const { judged, executions, before, after } = done;
  const unknown = ids.filter((id) => !judged.some(({ row }) => row.id === id));
  if (unknown.length > 0) {
    complain(`accept: unknown run ${unknown.join(", ")}. See ${manifestPath} for the run IDs.`);
    return 2;
  }
  const failed = judged.filter(({ verdict }) => verdict === "fail");
  if (failed.length > 0) {
    for (const each of failed) say(`\n${explanation(each)}`);
    complain("\naccept: a failed run cannot be accepted. Nothing was written.");
    return 1;
  }
  const changes = await changesOf(judged, executions, before.runs);
  writeAcceptReports(changesPage(changes), changesMarkdown(changes));
  if (previewOnly) {
    say(`\nNothing was accepted. See ${pagePath} for the changes.`);
    return 0;
  }
  for (const { row, verdict, findings } of judged) {
    if (verdict === "unknown") say(`new: ${row.id}`);
    else if (verdict !== "good") say(`\n${explanation({ row, verdict, findings })}`);
  }
  const results = judged.flatMap(({ row }) => {
    const execution = executions.get(row.id);
    return execution === undefined ? [] : [[row, execution] as const];
  });
  writeAccepted(results, before.runs);
  saveEdited(manifestPath, encodeManifest(after));
  for (const sentence of await checkMarkedFiles(done, { write: true })) say(sentence);
  const changed = judged.filter(
    ({ row, verdict }) => verdict !== "good" && executions.has(row.id),
  ).length;
  say(
    `\n${changed} of ${judged.length} results accepted. Review the changes in ${pagePath}, or with: git diff ${manifestPath} ${acceptedFolder}`,
  );
  return 0;
}
