import type { Verification } from "@receipts/formats/ledger/verification.ts";
import { countFindings } from "@receipts/formats/ledger/verification.ts";
import { formatCount } from "@receipts/formats/text/plural.ts";
import type { NameLookup } from "../reads/names.ts";
import { listFindings } from "./findings.ts";

/** Formats the result of verifying a ledger, with the problems that were found grouped under headings. */
export function formatVerification(verification: Verification, names: NameLookup): string {
  const { journals, postings, balances } = verification.scanned;
  const findings = listFindings(verification, names);
  const sections = [...Map.groupBy(findings, ({ heading }) => heading)];
  const count = countFindings(verification);
  return [
    `scanned ${journals} journals, ${postings} postings and ${balances} balances`,
    ...sections.flatMap(([heading, sectionFindings]) => [
      heading,
      ...sectionFindings.map(({ message }) => `  ${message}`),
    ]),
    count === 0 ? "clean" : formatCount(count, "finding"),
    "",
  ].join("\n");
}
