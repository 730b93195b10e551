import type { BenchmarkSubject } from "@receipts/formats/site/benchmark.ts";

/** The anchors of results that earlier releases showed. A link to one now leads to its subject's table. */
export const formerAnchors: Readonly<Record<BenchmarkSubject, readonly string[]>> = {
  language: ["language-programs"],
  admission: [
    "admission-batch-50",
    "admission-batch-10000",
    "admission-component-table",
    "admission-million",
    "admission-million-memory",
  ],
  interleaving: [
    "interleaving-outbox-five",
    "interleaving-outbox-six",
    "interleaving-seven-different",
  ],
  ledger: [
    "ledger-append-transfer-1",
    "ledger-append-transfer-8",
    "ledger-append-transfer-16",
    "ledger-relay",
    "ledger-audit-sums",
    "ledger-audit-whole",
    "ledger-audit-rebuild",
  ],
  manifest: ["manifest-overhead"],
  site: [],
};
