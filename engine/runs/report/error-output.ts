import type { Manifest, Run } from "@receipts/formats/engine/manifest.ts";
import { indexRuns, listUnreviewedProducers } from "../../privacy/unreviewed-inputs.ts";
import { findWithheldFiles, findWithheldSource } from "../../privacy/withheld-files.ts";
import { artifactsDirectory, root } from "../../project.ts";
import { isPassing, type RunComparison } from "../comparison/compare.ts";
import { withoutQuotation } from "../comparison/finding.ts";
import { createRunGraph } from "../inputs/run-graph.ts";
import type { RerunResult } from "./rerun-result.ts";

/**
 * Removes the quotations from the findings of runs that read a withheld input or an unaccepted result of one, because
 * a parse error or a stack trace often quotes the input.
 */
export function withoutErrorOutput(
  comparisons: readonly RunComparison[],
  { runs }: Manifest,
): readonly RunComparison[] {
  const mayBePrivate = createPrivacyTest(comparisons, runs);
  return comparisons.map((comparison) => {
    if (!mayBePrivate(comparison.run)) return comparison;
    const findings = comparison.findings.map((finding) =>
      withoutQuotation(finding, "output omitted: an input is withheld"),
    );
    return { ...comparison, findings };
  });
}

/** Removes all quotations, digests and changed lines from the findings of a run. */
export function withoutContent(comparison: RunComparison): RunComparison {
  const findings = comparison.findings.map(
    ({ accepted: _accepted, actual: _actual, ...finding }) => ({
      ...withoutQuotation(
        finding,
        `output omitted: see ${artifactsDirectory}/${comparison.run.id}/`,
      ),
      differences: [],
      differing: 0,
    }),
  );
  return { ...comparison, findings };
}

/** Replaces the new results that may be private with the accepted ones, because the report of a stale figure quotes them. */
export function withoutPrivateResults(rerun: RerunResult): RerunResult {
  const { comparisons, before, after } = rerun;
  const changed = comparisons.filter(({ verdict }) => !isPassing(verdict)).map(({ run }) => run);
  if (changed.length === 0) return rerun;
  const hidden = indexRuns(changed.filter(createPrivacyTest(comparisons, before.runs)));
  const entries = indexRuns(before.runs.filter(({ id }) => hidden.has(id)));
  return {
    ...rerun,
    executions: new Map([...rerun.executions].filter(([id]) => !hidden.has(id))),
    after: { ...after, runs: after.runs.map((run) => entries.get(run.id) ?? run) },
  };
}

function createPrivacyTest(comparisons: readonly RunComparison[], runs: readonly Run[]) {
  // A run may have gained a withheld input that the manifest does not list yet.
  const current = runs.map(createRunGraph(runs).getCurrent);
  const measured = comparisons.map(({ run }) => run);
  const versions = {
    accepted: indexRuns(runs),
    current: indexRuns(current),
    measured: indexRuns(measured),
  };
  const all = [...runs, ...current, ...measured];
  const { inputs, outputs } = findWithheldFiles(all, root);
  const readers = all.filter(
    (run) => findWithheldSource(run, inputs) !== undefined || outputs.has(run.id),
  );
  const ids = new Set(readers.map(({ id }) => id));
  return (run: Run) =>
    [run, ...listUnreviewedProducers(run.id, versions)].some(({ id }) => ids.has(id));
}
