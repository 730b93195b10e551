import type { Verification } from "@receipts/formats/ledger/verification.ts";
import { findingCount } from "@receipts/formats/ledger/verification.ts";
import type { Names } from "../reads/names.ts";
import { findingsOf } from "./findings.ts";

/** Formats a verification, with findings grouped under headings. */
export function verificationText(verification: Verification, names: Names): string {
  const { journals, postings, balances } = verification.scanned;
  const findings = findingsOf(verification, names);
  const sections = [...Map.groupBy(findings, ({ heading }) => heading)];
  const count = findingCount(verification);
  return [
    `scanned ${journals} journals, ${postings} postings and ${balances} balances`,
    ...sections.flatMap(([heading, found]) => [
      heading,
      ...found.map(({ message }) => `  ${message}`),
    ]),
    count === 0 ? "clean" : `${count} ${count === 1 ? "finding" : "findings"}`,
    "",
  ].join("\n");
}
