import type { Certified } from "./certificate.ts";

/** Formats the outcome for a terminal. */
export function certifiedText(certified: Certified): string {
  if (!certified.ok) {
    const { pointer, found, expected } = certified.claim;
    return `Refuted at ${pointer}: found ${JSON.stringify(found)}, expected ${JSON.stringify(expected)}.\n`;
  }
  const rerun = certified.rerun.map((claim) => `- ${claim}`);
  return `${[
    `${certified.checked} claims hold. Only a rerun can verify the following:`,
    ...rerun,
  ].join("\n")}\n`;
}
