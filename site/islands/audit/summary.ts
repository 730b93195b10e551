import type { AuditWords } from "../../i18n/audit-words.ts";
import type { RerunResult } from "../rerun/rerun.ts";
import type { AuditModule } from "./audit-module.ts";
import type { Checked } from "./check.ts";
import { isSkipped, type Mark, type RunVerdict, worst } from "./rows.ts";

/** Returns the verdict over everything, and the sentences that give its reasons. */
export function summaryOf(
  checked: Checked,
  isStopped: boolean,
  words: AuditWords,
): { readonly mark: Mark; readonly sentences: readonly string[] } {
  const { report, files, runs } = checked;
  const marks = [
    ...[...files.values()].filter(({ read, problems }) => read + problems.length > 0),
    ...runs.values(),
  ];
  const count = (mark: Mark) => [...runs.values()].filter((run) => run.mark === mark).length;
  const skipped = [...runs.values()].filter(isSkipped).length;
  const unavailable = count("unavailable") - skipped;
  const wrong = report.problems.length;
  const sentences = [
    wrong === 0 ? words.allFilesGood(report.files) : words.filesWrong(wrong),
    words.runsGood(count("good"), runs.size),
    ...(count("bad") > 0 ? [words.runsBad(count("bad"))] : []),
    ...(count("unknown") > 0 ? [words.runsUnknown(count("unknown"))] : []),
    ...(count("edited") > 0 ? [words.runsEdited(count("edited"))] : []),
    ...(skipped > 0 ? [words.runsSkipped(skipped)] : []),
    ...(unavailable > 0 ? [words.runsUnavailable(unavailable)] : []),
    ...(isStopped ? [words.stopped] : []),
  ];
  const mark = isStopped
    ? worst([...marks.map((it) => it.mark), "unknown"])
    : worst(marks.map((it) => it.mark));
  return { mark, sentences };
}

/** Formats the report as text: the audit program's output, then each rerun's verdict. */
export function reportText(checked: Checked, module: AuditModule, agent: string): string {
  const width = Math.max(0, ...checked.rows.map(({ id }) => id.length));
  const lines = [...checked.runs].map(
    ([id, verdict]) => `${id.padEnd(width)}  ${verdict.mark}${reason(verdict)}`,
  );
  return `${module.auditText(checked.report)}\nRerun in ${agent}:\n${lines.join("\n")}\n`;
}

/** Formats the report as JSON. */
export function reportJson(checked: Checked, agent: string): string {
  const runs = [...checked.runs].map(([id, verdict]) => ({
    id,
    verdict: verdict.mark,
    ...("needs" in verdict ? { needs: verdict.needs } : {}),
    ...("result" in verdict ? { result: verdict.result } : {}),
  }));
  const document = { schema: "receipts.browser-audit/1", agent, files: checked.report, runs };
  return `${JSON.stringify(document, null, 2)}\n`;
}

function reason(verdict: RunVerdict): string {
  switch (verdict.mark) {
    case "good":
      return "";
    case "unavailable":
      return isSkipped(verdict)
        ? ": skipped, the database was not included"
        : `: needs a ${verdict.needs} that is not available in a browser`;
    case "unknown":
      return verdict.otherInputs.length > 0
        ? `: the host serves a different ${verdict.otherInputs.join(", ")}`
        : `: ${why(verdict.result)}`;
    case "bad":
    case "edited":
      return `: ${why(verdict.result)}`;
  }
}

function why(result: RerunResult): string {
  if (result.tag === "unknown") return result.reason.tag;
  const { comparisons, missing, exitCode } = result.report;
  const here = comparisons.map((comparison) => {
    const { name } = comparison;
    return comparison.verdict === "good"
      ? `${name} as served`
      : `${name} sha256 ${comparison.here}, served ${comparison.deployed}, first difference at byte ${comparison.offset}`;
  });
  return [`exit ${exitCode}`, ...here, ...missing.map((name) => `no ${name}`)].join("; ");
}
