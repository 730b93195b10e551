import { rerunMessages } from "../../i18n/en/rerun.ts";
import { pageLanguage } from "../widget/define.ts";
import { type Content, downloadLink, element } from "../widget/elements.ts";
import { formatFailure } from "../widget/failure.ts";
import { getInsecureContextMessage } from "../widget/secure-origin.ts";
import type { FileComparison } from "./compare-bytes.ts";
import type { RerunFailure, RerunReport, RerunResult } from "./rerun.ts";
import type { RerunPlan } from "./rerun-plan.ts";

const messages = rerunMessages[pageLanguage];

export type ResultLine = {
  readonly verdict?: "good" | "bad" | "unknown";
  /** Replaces the verdict's usual label. */
  readonly label?: string;
  readonly content: Content;
};

/** Describes the result of a rerun, for the button on a run's page and for a row of the audit. */
export function describeRerunResult(plan: RerunPlan, result: RerunResult): readonly ResultLine[] {
  if (!result.ok) return [{ verdict: "unknown", content: formatRerunFailure(result.error) }];
  const { exitCode, stderr, missing, comparisons } = result.value;
  const stderrLines = stderr === "" ? [] : [{ content: stderr }];
  const exitCodeLines = [
    createMismatchLine(messages.exitCodeDiffers(plan.exitCode, exitCode)),
    ...stderrLines,
  ];
  return [
    ...(exitCode === plan.exitCode ? [] : exitCodeLines),
    ...missing.map((name) => createMismatchLine(messages.notWritten(name))),
    ...comparisons.flatMap(describeComparison),
    ...describeServedFiles(plan, result.value),
  ];
}

function describeComparison(comparison: FileComparison): readonly ResultLine[] {
  if (comparison.verdict === "good") {
    const { name, bytes, sha256 } = comparison;
    return bytes === 0
      ? []
      : [
          createMatchLine(
            messages.outputMatches(name, bytes),
            renderDigest(messages.digest, sha256),
          ),
        ];
  }
  const { name, offset, difference, deployed, here: actual, files } = comparison;
  const { pointer, before = messages.absent, after = messages.absent } = difference ?? {};
  const createDownloadLink = (label: string, side: keyof typeof files) =>
    onNewLine(downloadLink(label, `${side}-${name}`, new Blob([files[side]])));
  const digests = [
    messages.digest,
    renderDigest(messages.published, deployed),
    renderDigest(messages.local, actual),
  ];
  const links = [
    createDownloadLink(messages.downloadPublished(name), "deployed"),
    createDownloadLink(messages.downloadLocal(name), "here"),
  ];
  return [
    createMismatchLine(messages.outputDiffers(name, offset)),
    ...(pointer === undefined ? [] : [{ content: messages.differenceAt(pointer, before, after) }]),
    { content: [digests, links] },
  ];
}

/** Reports whether the host serves the files that were built, regardless of the rerun's output. */
function describeServedFiles(
  plan: RerunPlan,
  { servedOtherwise: mismatchedFiles }: RerunReport,
): readonly ResultLine[] {
  const files = plan.inputs.length + plan.outputs.length;
  if (mismatchedFiles.length === 0) {
    return [{ ...createMatchLine(messages.servedFilesMatch(files)), label: messages.filesMatch }];
  }
  return mismatchedFiles.map(({ file: { name, sha256: builtDigest }, sha256 }) =>
    createMismatchLine(
      messages.servedFileDiffers(name),
      renderDigest(messages.built, builtDigest),
      renderDigest(messages.published, sha256),
    ),
  );
}

function formatRerunFailure(reason: RerunFailure): string {
  if (reason.tag === "insecure") return messages.insecure(getInsecureContextMessage() ?? "");
  if (reason.tag !== "unreachable") return formatFailure(reason, messages);
  return formatFailure({ ...reason, tag: "broken" }, { ...messages, broken: messages.fetchFailed });
}

const createMatchLine = (...content: readonly Content[]): ResultLine => ({
  verdict: "good",
  content,
});
const createMismatchLine = (...content: readonly Content[]): ResultLine => ({
  verdict: "bad",
  content,
});
const onNewLine = (...content: readonly Content[]): Content => [element("br", ""), content];
const renderDigest = (label: string, hex: string) =>
  onNewLine(`${label} `, element("span", "digest", hex));
