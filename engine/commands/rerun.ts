import { writeFile } from "node:fs/promises";
import { printError, printLine } from "@receipts/command-line/terminal.ts";
import { encodeBuilders } from "@receipts/formats/engine/builders.ts";
import { encodeRerunReport } from "@receipts/formats/engine/rerun-report.ts";
import { checkMarkedFiles } from "../markdown/marked-files.ts";
import { thisBuilder } from "../publishing/builders.ts";
import { lineEndingFix } from "../runs/line-endings.ts";
import { readManifest } from "../runs/manifest-file.ts";
import { followed } from "../runs/progress.ts";
import {
  canPublish,
  explanation,
  reportToWorkflow,
  tally,
  toolNotes,
  unavailableError,
} from "../runs/report.ts";
import { type Rerun, rerunAll } from "../runs/rerun-all.ts";
import { sandboxLines } from "../runs/sandbox-report.ts";
import { type Selection, selected } from "../runs/selection.ts";
import { saveShard } from "../runs/shards.ts";
import type { Provided } from "../runs/starting/provided.ts";

type Options = {
  readonly provided: Provided;
  readonly twice: boolean;
  readonly json: boolean;
  /** Reuses the last results of runs whose inputs have not changed. */
  readonly reuse?: boolean;
  /** Fails if a run cannot be executed on this machine. */
  readonly mustExecute?: boolean;
  readonly save?: string | undefined;
  readonly builder?: string | undefined;
};

/** Executes the selected rows, prints the verdict on each, and returns the exit status. */
export async function rerun(
  selection: Selection,
  { provided, twice, json, reuse = false, mustExecute = false, save, builder }: Options,
): Promise<number> {
  const { text, manifest } = await readManifest();
  const ids = manifest.runs.map(({ id }) => id);
  if (selected(ids, { ...selection, shard: undefined }).length === 0) {
    printError(
      `No run matches "${selection.only ?? ""}". See deploy-manifest.json for the run IDs.`,
    );
    return 2;
  }
  const taken = selected(ids, selection);
  const tell = json ? printError : printLine;
  const progress = followed(taken, tell);
  const done = await rerunAll({
    provided,
    only: (id) => taken.includes(id),
    twice,
    reuse,
    onStarted: progress.started,
    onJudged: progress.judged,
  });
  const { judged, report } = done;
  if (save !== undefined) await saveShard(save, done);
  if (builder !== undefined) await writeFile(builder, encodeBuilders(thisBuilder(done)));
  for (const each of judged.filter(({ verdict }) => verdict !== "good")) {
    tell(`\n${explanation(each)}`);
  }
  await reportToWorkflow(judged);
  tell(`\n${tally(judged)}`);
  for (const note of toolNotes(judged)) tell(note);
  for (const line of sandboxLines(done.executions)) tell(line);
  const problems = await otherProblems(done, text);
  const skipped = mustExecute ? unavailableError(judged) : undefined;
  if (skipped !== undefined) problems.push(skipped);
  for (const problem of problems) tell(problem);
  if (json) process.stdout.write(encodeRerunReport(report));
  return canPublish(judged) && problems.length === 0 ? 0 : 1;
}

/** Returns what fails a rerun apart from the verdicts: the manifest's form and the figures in Markdown. */
async function otherProblems(done: Rerun, manifestText: string): Promise<string[]> {
  const problems: string[] = [];
  if (canPublish(done.judged) && !done.sameText) {
    problems.push(
      manifestText.includes("\r\n")
        ? `deploy-manifest.json has CRLF line endings. ${lineEndingFix}.`
        : "deploy-manifest.json is not in canonical form. Run `npx --no -- receipts accept` to rewrite it.",
    );
  }
  const { stale, errors } = await checkMarkedFiles(done, { write: false });
  problems.push(...errors, ...stale);
  if (stale.length > 0)
    problems.push("Run `npx --no -- receipts accept` to update the figures in Markdown files.");
  return problems;
}
