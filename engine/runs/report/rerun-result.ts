import { encodeManifest, type Manifest } from "@receipts/formats/engine/manifest.ts";
import type { RerunReport } from "@receipts/formats/engine/rerun-report.ts";
import type { RunComparison } from "../comparison/compare.ts";
import type { RunResult } from "../comparison/compare-run.ts";
import { toRerunFinding } from "../comparison/finding.ts";
import type { Execution } from "../execution/execution.ts";
import { withAssumedInputs } from "../inputs/assumed-inputs.ts";
import type { ManifestFile } from "../manifest/manifest-file.ts";

/** The result of the report stage, for all selected runs. */
export type RerunResult = {
  readonly comparisons: readonly RunComparison[];
  readonly executions: ReadonlyMap<string, Execution>;
  /** The accepted outputs of the recorded runs, and of those that this machine could not execute, by ID. */
  readonly unavailable: ReadonlyMap<string, NonNullable<RunResult["accepted"]>>;
  /** The content of `artifacts/rerun.json`. */
  readonly report: RerunReport;
  readonly before: Manifest;
  /** The manifest with the digests of the executed runs. */
  readonly after: Manifest;
  /** Whether the manifest file is exactly the canonical text of `after`, apart from assumed inputs. */
  readonly sameText: boolean;
};

/** A result that has its findings only in `report`, as one that has passed through the public API does. */
export type ReportedRerun = Omit<RerunResult, "comparisons"> & {
  readonly comparisons: readonly Omit<RunComparison, "findings">[];
};

/** Summarizes the results of runs, which are in the manifest's order. */
export function createRerunResult(results: readonly RunResult[], file: ManifestFile): RerunResult {
  const comparisons = results.map(({ comparison }) => comparison);
  const byId = <Value>(select: (result: RunResult) => Value | undefined) =>
    new Map(
      results.flatMap((result) => {
        const value = select(result);
        return value === undefined ? [] : [[result.comparison.run.id, value] as const];
      }),
    );
  const measured = byId(({ comparison }) => comparison.run);
  const before = file.manifest;
  const after = { ...before, runs: before.runs.map((run) => measured.get(run.id) ?? run) };
  const pinned = before.runs.map((run) => withAssumedInputs(measured.get(run.id) ?? run, run));
  return {
    comparisons,
    executions: byId(({ execution }) => execution),
    unavailable: byId(({ accepted }) => accepted),
    report: { schema: "receipts.rerun/1", runs: comparisons.map(toRunReport) },
    before,
    after,
    // The runs have this machine's spelling of each name.
    sameText: file.text.normalize() === encodeManifest({ ...before, runs: pinned }).normalize(),
  };
}

export function toRunReport({ run, verdict, findings }: RunComparison) {
  return { id: run.id, verdict, findings: findings.map(toRerunFinding) };
}
