import type { Manifest } from "@receipts/formats/engine/manifest.ts";
import type { RunComparison } from "../runs/comparison/compare.ts";

/** A signed file and its digest. */
export type Subject = { readonly name: string; readonly sha256: string };

/** A signature must cover these files, which list the digests of all others. */
export const checksumFiles = ["deploy-manifest.json", "SHA256SUMS", "execution.json"] as const;

export const provenanceType = "https://slsa.dev/provenance/v1";
export const testResultType = "https://in-toto.io/attestation/test-result/v0.1";

/** Limits of GitHub's attest action: the number of subjects, and the size of their list. */
const subjectsMax = 1024;
const bytesMax = 512 * 1024;

/**
 * Returns the files to sign, in `sha256sum` format. Includes `stable` if the limits allow, so that each
 * of those files can be verified by itself.
 */
export function formatSubjectList(
  checksums: readonly Subject[],
  stable: readonly Subject[],
): string {
  const all = [...checksums, ...stable];
  const byName = new Map(all.map((subject) => [subject.name, subject]));
  const text = formatChecksums([...byName.values()]);
  if (byName.size <= subjectsMax && Buffer.byteLength(text) <= bytesMax) return text;
  return formatChecksums(checksums);
}

function formatChecksums(subjects: readonly Subject[]): string {
  const sorted = [...subjects].sort((left, right) => (left.name < right.name ? -1 : 1));
  return sorted.map(({ name, sha256 }) => `${sha256}  ${name}\n`).join("");
}

/** Formats the verdicts as an in-toto test result (v0.1). A run that is unavailable on this machine is `warned`.
 * A recorded run was not tested, so it is in no list. */
export function formatTestResult(
  { runs }: Manifest,
  comparisons: readonly RunComparison[],
  url: string | null,
): string {
  const ids = (...verdicts: readonly RunComparison["verdict"][]) =>
    comparisons.filter(({ verdict }) => verdicts.includes(verdict)).map(({ run }) => run.id);
  const failed = ids("bad", "fail", "unknown");
  const warned = ids("unavailable");
  const predicate = {
    result: getOverallResult(failed.length, warned.length),
    configuration: runs
      .filter(({ recorded }) => !recorded)
      .flatMap(({ id, products }) =>
        products.flatMap(({ name, digest, mediaType }) =>
          digest === undefined ? [] : [{ name: `artifacts/${id}/${name}`, digest, mediaType }],
        ),
      ),
    ...(url === null ? {} : { url }),
    passedTests: ids("good"),
    warnedTests: warned,
    failedTests: failed,
  };
  return `${JSON.stringify(predicate, null, 2)}\n`;
}

function getOverallResult(failed: number, warned: number): "PASSED" | "WARNED" | "FAILED" {
  if (failed > 0) return "FAILED";
  return warned > 0 ? "WARNED" : "PASSED";
}
