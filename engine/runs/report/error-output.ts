import type { Manifest } from "@receipts/formats/engine/manifest.ts";
import { findWithheldFiles, findWithheldSource } from "../../privacy/withheld-files.ts";
import { root } from "../../project.ts";
import type { RunComparison } from "../comparison/compare.ts";
import { withoutQuotation } from "../comparison/finding.ts";
import { createRunGraph } from "../inputs/run-graph.ts";

/**
 * Removes the quotations from the findings of runs that read a withheld input, because a parse error or a stack trace
 * often quotes the input.
 */
export function withoutErrorOutput(
  comparisons: readonly RunComparison[],
  { runs }: Manifest,
): readonly RunComparison[] {
  // A run may have gained a withheld input that the manifest does not list yet.
  const current = runs.map(createRunGraph(runs).getCurrent);
  const { inputs, outputs } = findWithheldFiles([...runs, ...current], root);
  const readers = [...runs, ...current].filter(
    (run) => findWithheldSource(run, inputs) !== undefined || outputs.has(run.id),
  );
  return comparisons.map((comparison) => {
    if (!readers.some(({ id }) => id === comparison.run.id)) return comparison;
    const findings = comparison.findings.map((finding) =>
      withoutQuotation(finding, "output omitted: an input is withheld"),
    );
    return { ...comparison, findings };
  });
}
