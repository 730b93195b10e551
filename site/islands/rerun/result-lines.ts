import { rerunMessages } from "../../i18n/messages/rerun.ts";
import { pageLanguage } from "../widget/define.ts";
import { type Content, downloadLink, element } from "../widget/elements.ts";
import { formatFailure } from "../widget/failure.ts";
import { getInsecureContextMessage } from "../widget/secure-origin.ts";
import type { FileComparison } from "./compare-bytes.ts";
import type { RerunReport, RerunResult, UnknownReason } from "./rerun.ts";
import type { RerunPlan } from "./rerun-plan.ts";

const messages = rerunMessages[pageLanguage];

export type ResultLine = {
  readonly verdict?: "good" | "bad" | "unknown";
  readonly content: Content;
};

/** Describes the result of a rerun, for the button on a run's page and for a row of the audit. */
export function describeRerunResult(plan: RerunPlan, result: RerunResult): readonly ResultLine[] {
  if (!result.ok) return [{ verdict: "unknown", content: formatUnknownReason(result.error) }];
  const { exitCode, stderr, missing, comparisons } = result.value;
  const stderrLines = stderr === "" ? [] : [{ content: stderr }];
  const wrongExit = [bad(messages.exitCodeDiffers(plan.exitCode, exitCode)), ...stderrLines];
  return [
    ...(exitCode === plan.exitCode ? [] : wrongExit),
    ...missing.map((name) => bad(messages.notWritten(name))),
    ...comparisons.flatMap(describeComparison),
    ...describeServedFiles(plan, result.value),
  ];
}

function describeComparison(comparison: FileComparison): readonly ResultLine[] {
  if (comparison.verdict === "good") {
    const { name, bytes, sha256 } = comparison;
    return bytes === 0 ? [] : [good(messages.equal(name, bytes), digest(messages.digest, sha256))];
  }
  const { name, offset, difference, deployed, here: actual, files } = comparison;
  const { pointer, before = messages.absent, after = messages.absent } = difference ?? {};
  const createDownloadLink = (label: string, side: keyof typeof files) =>
    onNewLine(downloadLink(label, `${side}-${name}`, new Blob([files[side]])));
  const digests = [
    messages.digest,
    digest(messages.deployed, deployed),
    digest(messages.here, actual),
  ];
  const links = [
    createDownloadLink(messages.saveDeployed(name), "deployed"),
    createDownloadLink(messages.saveLocal(name), "here"),
  ];
  return [
    bad(messages.differs(name, offset)),
    ...(pointer === undefined ? [] : [{ content: messages.pointer(pointer, before, after) }]),
    { content: [digests, links] },
  ];
}

/** Reports whether the host serves the files that were built, regardless of the rerun's output. */
function describeServedFiles(
  plan: RerunPlan,
  { servedOtherwise: mismatchedFiles }: RerunReport,
): readonly ResultLine[] {
  const files = plan.inputs.length + plan.products.length;
  if (mismatchedFiles.length === 0) return [good(messages.served(files))];
  return mismatchedFiles.map(({ file: { name, sha256: built }, sha256 }) =>
    bad(
      messages.servedDiffers(name),
      digest(messages.built, built),
      digest(messages.deployed, sha256),
    ),
  );
}

function formatUnknownReason(reason: UnknownReason): string {
  if (reason.tag === "insecure") return messages.insecure(getInsecureContextMessage() ?? "");
  if (reason.tag !== "unreachable") return formatFailure(reason, messages);
  return formatFailure({ ...reason, tag: "broken" }, { ...messages, broken: messages.unreachable });
}

const good = (...content: readonly Content[]): ResultLine => ({ verdict: "good", content });
const bad = (...content: readonly Content[]): ResultLine => ({ verdict: "bad", content });
const onNewLine = (...content: readonly Content[]): Content => [element("br", ""), content];
const digest = (label: string, hex: string) =>
  onNewLine(`${label} `, element("span", "digest", hex));
