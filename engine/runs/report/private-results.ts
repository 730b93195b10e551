import type { Run } from "@receipts/formats/engine/manifest.ts";
import { indexRuns, listUnreviewedProducers } from "../../privacy/unreviewed-inputs.ts";
import { findWithheldFiles } from "../../privacy/withheld-files.ts";
import { root } from "../../project.ts";
import { isPassing, type RunComparison } from "../comparison/compare.ts";
import { hasWithheldFiles, type Privacy } from "../comparison/withheld-content.ts";
import { createRunGraph } from "../inputs/run-graph.ts";
import type { RerunResult } from "./rerun-result.ts";

/** Replaces the new results that may be private with the accepted ones, because the report of a stale figure quotes them. */
export function withoutPrivateResults(rerun: RerunResult): RerunResult {
  const { comparisons, before, after } = rerun;
  const changed = comparisons.filter(({ verdict }) => !isPassing(verdict)).map(({ run }) => run);
  if (changed.length === 0) return rerun;
  const findPrivacy = createPrivacyFinder(comparisons, before.runs);
  const hidden = indexRuns(changed.filter((run) => hasWithheldFiles(run, findPrivacy(run))));
  const entries = indexRuns(before.runs.filter(({ id }) => hidden.has(id)));
  return {
    ...rerun,
    executions: new Map([...rerun.executions].filter(([id]) => !hidden.has(id))),
    after: { ...after, runs: after.runs.map((run) => entries.get(run.id) ?? run) },
  };
}

/** Returns a function that says what is withheld from a run in any version of it, or of the runs that it reads from. */
export function createPrivacyFinder(comparisons: readonly RunComparison[], runs: readonly Run[]) {
  // A run may have gained a withheld input that the manifest does not list yet.
  const current = runs.map(createRunGraph(runs).getCurrent);
  const measured = comparisons.map(({ run }) => run);
  const versions = {
    accepted: indexRuns(runs),
    current: indexRuns(current),
    measured: indexRuns(measured),
  };
  const all = [...runs, ...current, ...measured];
  const withheld = findWithheldFiles(all, root);
  return (run: Run): Privacy => {
    const ids = new Set([run, ...listUnreviewedProducers(run.id, versions)].map(({ id }) => id));
    return { withheld, producers: all.filter(({ id }) => ids.has(id)) };
  };
}
