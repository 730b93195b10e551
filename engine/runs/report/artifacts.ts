import type { Manifest, Run } from "@receipts/formats/engine/manifest.ts";
import {
  encodeRerunReport,
  type RerunReport,
  rerunReportSchema,
} from "@receipts/formats/engine/rerun-report.ts";
import { encodeSandboxes, sandboxesFileName } from "@receipts/formats/engine/sandboxes.ts";
import { changeFiles } from "../../ownership/owned-directory.ts";
import {
  checkArtifacts,
  clearArtifacts,
  getArtifactsStore,
  readReportFile,
  writeReportFile,
} from "../../ownership/run-files.ts";
import type { RunCache } from "../cache/run-cache.ts";
import type { RunResult } from "../comparison/compare-run.ts";
import { getOutputFiles, type RunOutputs } from "../execution/execution.ts";
import type { RunGraph } from "../inputs/run-graph.ts";
import type { RerunResult } from "./rerun-result.ts";
import { readSandboxes } from "./sandbox-report.ts";

export type RecordContext = {
  readonly graph: RunGraph;
  readonly cache: RunCache;
  /** Leaves the artifacts of a failed run as they are, so that its page keeps the last good result. */
  readonly keepsLastGood?: boolean;
};

/** Passes a run's outputs on to the runs that read them, and stores new ones in the cache and in `artifacts/`. */
export function recordResult(entry: Run, result: RunResult, context: RecordContext): void {
  const { comparison, execution, accepted } = result;
  const [outputs, hasFailed] = [execution ?? accepted, comparison.verdict === "fail"];
  context.graph.setOutputs(comparison.run, getPassedOutputs(result));
  if (comparison.isReused || outputs === undefined) return;
  if (execution !== undefined) context.cache.set(comparison.run, execution, hasFailed);
  if (!(hasFailed && context.keepsLastGood)) writeArtifacts(entry, outputs);
}

/** Returns the files that a run passes on to its readers, by name, or undefined if it has failed. */
export function getPassedOutputs({ comparison, execution, accepted }: RunResult) {
  return comparison.verdict === "fail" ? undefined : (execution ?? accepted)?.products;
}

export function writeArtifacts(run: Run, outputs: RunOutputs): void {
  const files = [...getOutputFiles(outputs)];
  const write = new Map(files.map(([name, bytes]) => [`${run.id}/${name}`, bytes]));
  changeFiles(getArtifactsStore([run]), { write });
}

/** Deletes the stored outputs that are not among some results. `runs` are all runs of the manifest. */
export function pruneArtifacts(results: readonly RunResult[], runs: readonly Run[]): void {
  const current = new Set(
    results.flatMap(({ comparison: { run }, execution, accepted }) => {
      const outputs = execution ?? accepted;
      return outputs ? [...getOutputFiles(outputs).keys()].map((name) => `${run.id}/${name}`) : [];
    }),
  );
  // The reports are in the top directory.
  changeFiles(getArtifactsStore(runs), {
    remove: (name) => name.includes("/") && !current.has(name),
  });
}

/** Replaces all artifacts with the outputs and reports of a rerun. */
export function replaceArtifacts(rerun: RerunResult): void {
  checkArtifacts(rerun.before.runs, rerun.before.runs);
  clearArtifacts(rerun.before.runs);
  for (const { run } of rerun.comparisons) {
    const outputs = rerun.executions.get(run.id) ?? rerun.unavailable.get(run.id);
    if (outputs !== undefined) writeArtifacts(run, outputs);
  }
  writeReports(rerun);
}

/** Records the verdict and the sandbox of each run of a rerun. Other runs keep their entries. */
export function writeReports({ report, before, executions }: RerunResult): void {
  writeVerdicts(report.runs, before);
  const sandboxes = report.runs.map(({ id }) => [id, executions.get(id)] as const);
  writeReportFile(sandboxesFileName, encodeSandboxes(new Map([...readSandboxes(), ...sandboxes])));
}

/** Updates some runs in `artifacts/rerun.json`, and drops those that the manifest no longer has. */
export function writeVerdicts(updated: RerunReport["runs"], manifest: Manifest): void {
  const byId = new Map([...readLastReport(), ...updated].map((run) => [run.id, run]));
  const runs = manifest.runs.flatMap(({ id }) => byId.get(id) ?? []);
  writeReportFile("rerun.json", encodeRerunReport({ schema: "receipts.rerun/1", runs }));
}

/** Returns the runs in `artifacts/rerun.json`, or none if it is missing or malformed. */
export function readLastReport(): RerunReport["runs"] {
  return rerunReportSchema.safeParse(readReportFile("rerun.json")).data?.runs ?? [];
}
