import { rerunWords } from "../../i18n/rerun-words.ts";
import { pageLanguage } from "../widget/define.ts";
import { type Content, downloadLink, element } from "../widget/elements.ts";
import { failureText } from "../widget/failure.ts";
import { insecureReason } from "../widget/secure-origin.ts";
import type { Comparison } from "./compare-bytes.ts";
import type { RerunReport, RerunResult, UnknownReason } from "./rerun.ts";
import type { RerunPlan } from "./rerun-plan.ts";

const words = rerunWords[pageLanguage];

export type Line = { readonly verdict?: "good" | "bad" | "unknown"; readonly content: Content };

/** Describes the result of a rerun, for the button on a run's page and for a row of the audit. */
export function resultLines(plan: RerunPlan, result: RerunResult): readonly Line[] {
  if (result.tag === "unknown") return [{ verdict: "unknown", content: reasonText(result.reason) }];
  const { exitCode, stderr, missing, comparisons } = result.report;
  const complaint = stderr === "" ? [] : [{ content: stderr }];
  const wrongExit = [bad(words.exitOther(plan.exitCode, exitCode)), ...complaint];
  return [
    ...(exitCode === plan.exitCode ? [] : wrongExit),
    ...missing.map((name) => bad(words.notWritten(name))),
    ...comparisons.flatMap(comparisonLines),
    ...hostLines(plan, result.report),
  ];
}

function comparisonLines(comparison: Comparison): readonly Line[] {
  if (comparison.verdict === "good") {
    const { name, bytes, sha256 } = comparison;
    return bytes === 0 ? [] : [good(words.equal(name, bytes), digest(words.digest, sha256))];
  }
  const { name, offset, difference, deployed, here, files } = comparison;
  const { pointer, before = words.absent, after = words.absent } = difference ?? {};
  const save = (label: string, side: keyof typeof files) =>
    below(downloadLink(label, `${side}-${name}`, new Blob([files[side]])));
  const digests = [words.digest, digest(words.deployed, deployed), digest(words.here, here)];
  const links = [save(words.saveDeployed(name), "deployed"), save(words.saveHere(name), "here")];
  return [
    bad(words.differs(name, offset)),
    ...(pointer === undefined ? [] : [{ content: words.pointer(pointer, before, after) }]),
    { content: [digests, links] },
  ];
}

/** Reports whether the host serves the files that were built, whatever the program wrote here. */
function hostLines(plan: RerunPlan, { servedOtherwise }: RerunReport): readonly Line[] {
  const files = plan.inputs.length + plan.products.length;
  if (servedOtherwise.length === 0) return [good(words.served(files))];
  return servedOtherwise.map(({ file: { name, sha256: built }, sha256 }) =>
    bad(words.servedOther(name), digest(words.built, built), digest(words.deployed, sha256)),
  );
}

function reasonText(reason: UnknownReason): string {
  if (reason.tag === "insecure") return words.insecure(insecureReason() ?? "");
  if (reason.tag !== "unreachable") return failureText(reason, words);
  return failureText({ ...reason, tag: "broken" }, { ...words, broken: words.unreachable });
}

const good = (...content: readonly Content[]): Line => ({ verdict: "good", content });
const bad = (...content: readonly Content[]): Line => ({ verdict: "bad", content });
const below = (...content: readonly Content[]): Content => [element("br", ""), content];
const digest = (label: string, hex: string) => below(`${label} `, element("span", "digest", hex));
