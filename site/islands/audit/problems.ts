import type { Problem } from "receipts/audit/standalone/index.ts";
import { auditMessages } from "../../i18n/en/audit.ts";
import { runLink } from "../../i18n/links.ts";
import { createRerunPlan } from "../rerun/rerun-plan.ts";
import { describeRerunResult } from "../rerun/result-lines.ts";
import { pageLanguage } from "../widget/define.ts";
import { type Content, element, line } from "../widget/elements.ts";
import type { AuditedRun } from "./audit-module.ts";
import { getRunKey, type RerunVerdict, type ServedFilesResult } from "./verdicts.ts";

const messages = auditMessages[pageLanguage];

/** Explains the problems with the files of each row of the table. */
export function explainFiles(
  files: ReadonlyMap<string, ServedFilesResult>,
): readonly HTMLElement[] {
  return [...files]
    .filter(([, { problems }]) => problems.length > 0)
    .map(([key, { problems }]) =>
      element("div", { "data-reasons": key }, problems.map(createProblemLine)),
    );
}

/** Explains a rerun that did not reproduce its result. */
export function explainRun(run: AuditedRun, verdict: RerunVerdict): readonly HTMLElement[] {
  const reasons = getReasons(run, verdict);
  if (reasons.length === 0) return [];
  const link = element("a", { href: runLink(pageLanguage, run.id) }, run.id);
  const heading = line([element("b", "", `${messages.marks[verdict.mark]}: `), link]);
  return [element("div", { "data-reasons": getRunKey(run.id) }, heading, reasons.map(line))];
}

/** Creates the line that names a file, once, and its problem. */
export function createProblemLine({ kind, name, sentence: englishMessage }: Problem): HTMLElement {
  const kinds: Readonly<Record<string, string>> = messages.problemLabels;
  const subject = englishMessage.includes(name) ? "" : ` ${name}`;
  const heading = element("b", "", `${kinds[kind] ?? kind}:${subject}`);
  return line([heading, " ", element("span", { lang: "en" }, englishMessage)]);
}

function getReasons(run: AuditedRun, verdict: RerunVerdict): readonly Content[] {
  if (verdict.mark === "good" || verdict.mark === "unavailable") return [];
  if (verdict.mark === "unknown" && verdict.mismatchedInputs.length > 0) {
    return [messages.inputsDiffer(verdict.mismatchedInputs.join(", "))];
  }
  const edits =
    verdict.mark === "edited"
      ? [
          messages.editedNotice(verdict.path),
          ...(verdict.isSame ? [messages.editedOutputIdentical] : []),
        ]
      : [];
  const lines = describeRerunResult(createRerunPlan(run, ""), verdict.result).filter(
    (entry) => entry.verdict !== "good",
  );
  return [...edits, ...lines.map(({ content }) => content)];
}
