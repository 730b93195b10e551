import type { AuditReport, Problem } from "receipts/audit/standalone/index.ts";
import type { AuditMessages } from "../../i18n/en/audit.ts";
import type { RerunResult } from "../rerun/rerun.ts";
import type { AuditModule } from "./audit-module.ts";
import type { BrowserAuditResult } from "./run-checks.ts";
import { type AuditMark, getWorstMark, isSkipped, type RerunVerdict } from "./verdicts.ts";

/**
 * Returns the overall verdict (`mark`) and the messages that explain it. The verdict "good" means that everything
 * matches the published digests, and "bad" means that something differs.
 */
export function summarizeAudit(
  audit: BrowserAuditResult,
  isStopped: boolean,
  messages: AuditMessages,
): { readonly mark: AuditMark; readonly reasons: readonly string[] } {
  const { report, runs } = audit;
  const count = (mark: AuditMark) => [...runs.values()].filter((run) => run.mark === mark).length;
  const skipped = [...runs.values()].filter(isSkipped).length;
  const recorded = [...runs.values()].filter(
    (run) => "needs" in run && run.needs === "author",
  ).length;
  const unavailable = count("unavailable") - skipped - recorded;
  const reasons = [
    ...(isStopped ? [messages.stopped] : []),
    describeFiles(report, messages),
    ...(report.figures > 0 ? [messages.figuresCompared(report.figures)] : []),
    messages.runsReproduced(count("good"), runs.size),
    ...(count("bad") > 0 ? [messages.runsDiffering(count("bad"))] : []),
    ...(count("unknown") > 0 ? [messages.runsUnknown(count("unknown"))] : []),
    ...(count("edited") > 0 ? [messages.runsEdited(count("edited"))] : []),
    ...(skipped > 0 ? [messages.runsSkipped(skipped)] : []),
    ...(unavailable > 0 ? [messages.runsUnavailable(unavailable)] : []),
    ...(recorded > 0 ? [messages.runsRecorded(recorded)] : []),
  ];
  const marks = listMarks(audit);
  return { mark: getWorstMark(isStopped ? [...marks, "unknown"] : marks), reasons };
}

/** Summarizes an audit with runs left. It may have failed already, but it cannot have passed. */
export function summarizeUnfinishedAudit(
  audit: BrowserAuditResult,
  messages: AuditMessages,
): { readonly mark: "bad" | "unknown"; readonly reasons: readonly string[] } {
  const hasFailed = listMarks(audit).includes("bad");
  const differing = [...audit.runs.values()].filter(({ mark }) => mark === "bad").length;
  const reasons = [
    describeFiles(audit.report, messages),
    ...(differing > 0 ? [messages.runsDiffering(differing)] : []),
    hasFailed ? messages.running : messages.runningUndecided,
  ];
  return { mark: hasFailed ? "bad" : "unknown", reasons };
}

function describeFiles({ problems, files }: AuditReport, messages: AuditMessages): string {
  return problems.length === 0
    ? messages.allFilesMatch(files)
    : messages.fileProblems(problems.length);
}

/** Returns the verdict on each rerun, and on the files of each row that has any. */
function listMarks({ files, runs }: BrowserAuditResult): readonly AuditMark[] {
  return [
    ...[...files.values()].filter(({ readCount, problems }) => readCount + problems.length > 0),
    ...runs.values(),
  ].map(({ mark }) => mark);
}

/** The verdicts that the text report words as the page does. The JSON report keeps their codes. */
const textVerdicts: Partial<Record<AuditMark, string>> = { good: "reproduced", bad: "different" };

/** Formats the report as text: the audit program's output, then each rerun's verdict. */
export function formatReportText(
  audit: BrowserAuditResult,
  module: AuditModule,
  userAgent: string,
): string {
  const width = Math.max(0, ...audit.manifestRuns.map(({ id }) => id.length));
  const lines = [...audit.runs].map(
    ([id, verdict]) =>
      `${id.padEnd(width)}  ${textVerdicts[verdict.mark] ?? verdict.mark}${formatReason(verdict)}`,
  );
  return `${module.auditText(addReruns(audit))}\nRerun in ${userAgent}:\n${lines.join("\n")}\n`;
}

/** Adds the browser's reruns to the report of the audit program, which has only checked the files. */
function addReruns({ report, runs }: BrowserAuditResult): AuditReport {
  const problems = [...runs].flatMap(([id, verdict]): Problem[] => {
    if (verdict.mark !== "bad" && verdict.mark !== "unknown") return [];
    const kind = verdict.mark === "bad" ? "other result" : "could not check";
    return [{ kind, name: id, run: id, level: "reruns", sentence: id + formatReason(verdict) }];
  });
  const count = (mark: AuditMark) => [...runs.values()].filter((run) => run.mark === mark).length;
  const status = report.status === 0 && problems.length > 0 ? 2 : report.status;
  return {
    ...report,
    status: count("bad") > 0 ? 1 : status,
    problems: [...report.problems, ...problems],
    notChecked: report.notChecked.filter(({ gap }) => gap !== "rerun"),
    reran: count("good") + count("bad"),
    reproduced: count("good"),
  };
}

/** Formats the report as JSON. */
export function formatReportJson(audit: BrowserAuditResult, userAgent: string): string {
  const runs = [...audit.runs].map(([id, verdict]) => ({
    id,
    verdict: verdict.mark,
    ...("needs" in verdict ? { needs: verdict.needs } : {}),
    ...("result" in verdict ? { result: verdict.result } : {}),
  }));
  const document = {
    schema: "receipts.browser-audit/1",
    agent: userAgent,
    files: audit.report,
    runs,
  };
  return `${JSON.stringify(document, null, 2)}\n`;
}

function formatReason(verdict: RerunVerdict): string {
  switch (verdict.mark) {
    case "good":
      return "";
    case "unavailable":
      if (verdict.needs === "author") return ": recorded, so it is the publisher's word";
      return isSkipped(verdict)
        ? ": skipped, the database was not included"
        : `: needs a ${verdict.needs} that is not available in a browser`;
    case "unknown":
      return verdict.mismatchedInputs.length > 0
        ? `: the host serves a different ${verdict.mismatchedInputs.join(", ")}`
        : `: ${formatRerunResult(verdict.result)}`;
    case "bad":
    case "edited":
      return `: ${formatRerunResult(verdict.result)}`;
  }
}

function formatRerunResult(result: RerunResult): string {
  if (!result.ok) return result.error.tag;
  const { comparisons, missing, exitCode } = result.value;
  const details = comparisons.map((comparison) => {
    const { name } = comparison;
    // `here` is the digest of the rerun's output, and `deployed` is the digest of the published file.
    return comparison.verdict === "good"
      ? `${name} as served`
      : `${name} sha256 ${comparison.here}, served ${comparison.deployed}, first difference at byte ${comparison.offset}`;
  });
  return [`exit ${exitCode}`, ...details, ...missing.map((name) => `no ${name}`)].join("; ");
}
