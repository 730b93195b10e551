import { mkdtempSync, statSync, writeFileSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import * as core from "@actions/core";
import { CannotRunError } from "@receipts/command-line/context.ts";
import { rerunAndReport } from "../commands/rerun.ts";
import { getProjectPathInRepository } from "../git/git.ts";
import type { RunComparison } from "../runs/comparison/compare.ts";
import { redactComparison } from "../runs/comparison/withheld-content.ts";
import { readProjectManifest } from "../runs/manifest/manifest-file.ts";
import { createPrivacyFinder } from "../runs/report/private-results.ts";
import { toRunReport } from "../runs/report/rerun-result.ts";
import { formatSandboxLines, readSandboxes } from "../runs/report/sandbox-report.ts";
import { printLine } from "../terminal.ts";
import { collectAcceptedChanges } from "./accepted-changes.ts";
import { findBaseCommit } from "./base-commit.ts";
import {
  commentMax,
  describeCommentFailure,
  GitHubError,
  getCommentMarker,
  writeComment,
} from "./comment.ts";
import { type PullRequest, readPullRequestEvent } from "./event.ts";
import { formatResults, needsComment, type PullRequestResults } from "./text.ts";

/** GitHub drops the summary of a step that is larger. */
const summaryBytesMax = 1024 * 1024;

/**
 * Executes every run twice, annotates failures, and reports the changes to accepted results in the job summary and in
 * one comment. Returns the rerun's exit code, even if commenting fails.
 */
export async function pullRequest(options: {
  readonly allowUnavailable: boolean;
  /** Gives the second execution another time zone and locale. */
  readonly twice: boolean;
}): Promise<number> {
  const environment = process.env;
  if (environment["GITHUB_EVENT_NAME"] === "pull_request_target") {
    throw new CannotRunError(
      "pull-request: pull_request_target would run untrusted code with a token that has write access. Use `on: pull_request`.",
    );
  }
  const event = readPullRequestEvent(environment);
  const { status, comparisons } = await rerunAndReport(undefined, {
    all: true,
    repeat: true,
    twice: options.twice,
    json: false,
    mustExecute: !options.allowUnavailable,
  });
  if (event === undefined)
    printLine("This event is not a pull request, so there is no base commit to compare with.");
  else await reportResults(await collectResults(event, comparisons), event, environment);
  return status;
}

async function collectResults(
  event: PullRequest,
  comparisons: readonly RunComparison[],
): Promise<PullRequestResults> {
  const { manifest } = await readProjectManifest();
  const findPrivacy = createPrivacyFinder(comparisons, manifest.runs);
  const known = {
    commit: event.headCommit,
    projectPath: getProjectPathInRepository(),
    runs: comparisons.map((each) =>
      toRunReport(redactComparison(each, "pull request", findPrivacy(each.run))),
    ),
    sandbox: formatSandboxLines(readSandboxes()),
  };
  try {
    const changes = collectAcceptedChanges(findBaseCommit(event), manifest);
    return { ...known, changes };
  } catch (error) {
    const reason = error instanceof Error ? error.message.trim() : String(error);
    const unknown = `${reason}. Check out with \`fetch-depth: 2\` so that the base commit is available.`;
    core.warning(`Cannot compare with the base commit: ${unknown}`);
    return { ...known, changes: { unknown } };
  }
}

async function reportResults(
  results: PullRequestResults,
  event: PullRequest,
  environment: NodeJS.ProcessEnv,
): Promise<void> {
  await writeSummary(results, environment["GITHUB_STEP_SUMMARY"]);
  const [server, repository, run, temporary] = [
    "GITHUB_SERVER_URL",
    "GITHUB_REPOSITORY",
    "GITHUB_RUN_ID",
    "RUNNER_TEMP",
  ].map((name) => environment[name] ?? "");
  const { projectPath } = results;
  const marker = getCommentMarker(projectPath);
  const text = formatResults(results, {
    max: commentMax - marker.length - 1,
    measure: (part) => part.length,
    more: `in [the summary](${server}/${repository}/actions/runs/${run})`,
  });
  const comment = `${marker}\n${text}`;
  const isNeeded = needsComment(results);
  // Lets a separate job post the comment, one that runs no code of the pull request.
  const base = temporary || os.tmpdir();
  // One job may check several projects.
  const directory =
    projectPath === "." && temporary ? base : mkdtempSync(path.join(base, "receipts-comment-"));
  const file = path.join(directory, "receipts-comment.md");
  writeFileSync(file, comment);
  core.setOutput("comment", file);
  core.setOutput("needed", String(isNeeded));
  const [token = "", api] = [environment["GITHUB_TOKEN"], environment["GITHUB_API_URL"]];
  if (token === "" || api === undefined) {
    printLine(`No token was given, so the comment is only in ${file}.`);
    return;
  }
  const target = {
    api,
    token,
    repository: repository ?? "",
    pullRequest: event.number,
    projectPath,
  };
  try {
    const done = await writeComment(target, comment, { isNeeded });
    printLine(`Comment on pull request ${event.number}: ${done}.`);
  } catch (error) {
    if (!(error instanceof GitHubError)) throw error;
    const isDependabot = environment["GITHUB_ACTOR"] === "dependabot[bot]";
    const reason = describeCommentFailure(error, { isFromFork: event.isFromFork, isDependabot });
    core.warning(`The results are in the summary only. ${reason}`);
  }
}

/** Appends the results to the step summary, within GitHub's size limit. */
async function writeSummary(results: PullRequestResults, file: string | undefined): Promise<void> {
  if (file === undefined) return;
  const text = formatResults(results, {
    max: summaryBytesMax - statSync(file).size - 1,
    measure: (part) => Buffer.byteLength(part),
    more: "",
  });
  await core.summary.addRaw(`\n${text}`).write();
}
