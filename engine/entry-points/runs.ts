// biome-ignore-all lint/performance/noBarrelFile: the entry point `receipts/runs/index.ts` of the workspace package.

// Executing runs and comparing their outputs.

export { sha256 } from "../bytes.ts";
export { readAcceptedOutputs } from "../runs/comparison/accepted-files.ts";
export type { RunComparison } from "../runs/comparison/compare.ts";
export { execute } from "../runs/execution/execute.ts";
export {
  type Execution,
  getOutputFiles,
  type RunOutputs,
  withDigests,
} from "../runs/execution/execution.ts";
export { defaultSettings } from "../runs/execution/settings.ts";
export { getContentBytes, type InputContent } from "../runs/inputs/content.ts";
export { readInputs } from "../runs/inputs/read-inputs.ts";
export { readManifest } from "../runs/manifest/manifest-file.ts";
export { formatRecordedWarnings } from "../runs/recorded/warnings.ts";
export { replaceArtifacts } from "../runs/report/artifacts.ts";
export { createProgress } from "../runs/report/progress.ts";
export {
  canPublish,
  formatExplanation,
  formatProgressLine,
  formatTally,
  reportToWorkflow,
} from "../runs/report/report.ts";
export type { RerunResult } from "../runs/report/rerun-result.ts";
export { formatSandboxLines } from "../runs/report/sandbox-report.ts";
export { rerunAll } from "../runs/rerun-all.ts";
export { joinShards, saveShard } from "../runs/shards.ts";
export { UnusableFileError } from "../unusable-file.ts";
export {
  findReaders,
  findStaleRuns,
  rerunEdited,
  showAcceptedResults,
} from "../watch/rerun-edited.ts";
export { watchFiles } from "../watch/watch-files.ts";
export { escapeWorkflowCommands } from "../workflow-commands.ts";
