import type { Manifest } from "@receipts/formats/engine/manifest.ts";
import type { RerunReport } from "@receipts/formats/engine/rerun-report.ts";
import { findWithheldFiles, findWithheldSource } from "../../privacy/withheld-files.ts";
import { root } from "../../project.ts";
import { createRunGraph } from "../inputs/run-graph.ts";

/**
 * Removes the standard error of failed runs that read a withheld input, because a parse error or a stack trace
 * often quotes the input. It follows the first line of a finding's message.
 */
export function withoutErrorOutput(
  report: RerunReport["runs"],
  { runs }: Manifest,
): RerunReport["runs"] {
  // A run may have gained a withheld input that the manifest does not list yet.
  const current = runs.map(createRunGraph(runs).getCurrent);
  const { inputs, outputs } = findWithheldFiles([...runs, ...current], root);
  const readers = [...runs, ...current].filter(
    (run) => findWithheldSource(run, inputs) !== undefined || outputs.has(run.id),
  );
  return report.map((runReport) => {
    if (!readers.some(({ id }) => id === runReport.id)) return runReport;
    const findings = runReport.findings.map((finding) => ({
      ...finding,
      message: finding.message.replace(/:?\n[\s\S]*/, " (output omitted: an input is withheld)"),
    }));
    return { ...runReport, findings };
  });
}
