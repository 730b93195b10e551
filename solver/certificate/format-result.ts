import type { CertificateResult } from "./certificate.ts";

/** Formats the outcome for a terminal. */
export function formatCertificateResult(result: CertificateResult): string {
  if (!result.ok) {
    const { pointer, found, expected } = result.error;
    return `Refuted at ${pointer}: found ${JSON.stringify(found)}, expected ${JSON.stringify(expected)}.\n`;
  }
  const rerun = result.value.rerun.map((claim) => `- ${claim}`);
  return `${[
    `${result.value.checked} claims hold. Only a rerun can verify the following:`,
    ...rerun,
  ].join("\n")}\n`;
}
