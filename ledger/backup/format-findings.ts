import { formatCount } from "@receipts/formats/text/plural.ts";
import type { Problem } from "../types.ts";

/** The number of findings that a message lists. It counts the others. */
const listedFindingsMax = 5;

/** Formats findings as indented lines, up to `max` of them. */
export function formatFindings(findings: readonly Problem[], max = listedFindingsMax): string {
  const lines = findings.slice(0, max).map(({ message }) => message);
  const omitted = findings.length - lines.length;
  if (omitted > 0) lines.push(`and ${formatCount(omitted, "other")}`);
  return lines.map((line) => `  ${line}`).join("\n");
}
