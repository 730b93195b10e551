import type { Run } from "@receipts/formats/engine/manifest.ts";
import { findChangedInputs, findChangedOutputs, isUnaccepted } from "../comparison/compare.ts";
import type { RunResult } from "../comparison/compare-run.ts";
import type { Finding, FindingCode } from "../comparison/finding.ts";
import { hasAssumedInputs } from "../inputs/assumed-inputs.ts";
import { getContentDigest } from "../inputs/content.ts";
import { hasDigest, isBlank } from "../inputs/digest-keys.ts";
import { isPackageEdit, withUpgradableInputs } from "./upgrades.ts";

/** The findings that show a broken or changed result. */
const symptoms: ReadonlySet<FindingCode> = new Set([
  "changed-lines",
  "changed-output",
  "missing-output",
  "new-output",
  "unshowable-output",
  "wrong-exit-code",
]);

/**
 * Returns whether an accepted run fails or changes although none of its own files has, as after an upgrade. `accept --as
 * historical` can then keep its result.
 */
export function isRetirable(entry: Run, { comparison, execution }: RunResult): boolean {
  const { findings } = comparison;
  if (execution === undefined || !findings.some(({ code }) => symptoms.has(code))) return false;
  if (isUnaccepted(entry) || entry.browser || hasAssumedInputs(entry)) return false;
  // The edit of a `.env` file is no finding.
  const mayBeEdited = ({ name, digest }: Run["materials"][number]) => {
    const content = execution.materials.get(name);
    return isBlank(digest) && !(content && hasDigest(digest, getContentDigest(content)));
  };
  if (entry.materials.some(mayBeEdited)) return false;
  const isUnshowable = findings.some(({ code }) => code === "unshowable-output");
  // No page could show the accepted result either.
  if (isUnshowable && findChangedOutputs(entry, execution).length === 0) return false;
  const converted = withUpgradableInputs(entry);
  const mayComeFromUpgrade = (finding: Finding) =>
    finding.part === "material"
      ? isPackageEdit(converted, finding)
      : symptoms.has(finding.code) ||
        finding.code === "changed-tool" ||
        // A new version of a library may need another directory.
        finding.code === "new-input";
  // The findings of a failed run leave out its changed inputs.
  return [...findings, ...findChangedInputs(entry, execution.materials)].every(mayComeFromUpgrade);
}
