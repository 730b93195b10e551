// biome-ignore-all lint/performance/noBarrelFile: an entry point of the workspace package.

// Executing runs and comparing their outputs.

export { sha256, tryParseJson } from "../bytes.ts";
export { describeMachine, getCommit } from "../publish/machine.ts";
export { UnusableFileError } from "../unusable-file.ts";
export {
  findReaders,
  findStaleRuns,
  rerunEdited,
  showAcceptedResults,
} from "../watch/rerun-edited.ts";
export { watchFiles } from "../watch/watch-files.ts";
export { readAcceptedOutputs } from "./comparison/accepted-files.ts";
export { compareExecution, type RunComparison } from "./comparison/compare.ts";
export { execute } from "./execution/execute.ts";
export {
  type Execution,
  getOutputFiles,
  type RunOutputs,
  withDigests,
} from "./execution/execution.ts";
export { defaultSettings } from "./execution/settings.ts";
export { getContentBytes, type InputContent } from "./inputs/content.ts";
export { readInputs } from "./inputs/read-inputs.ts";
export { readManifest } from "./manifest/manifest-file.ts";
export { replaceArtifacts } from "./report/artifacts.ts";
export { createProgress } from "./report/progress.ts";
export {
  canPublish,
  formatExplanation,
  formatProgressLine,
  formatTally,
  reportToWorkflow,
} from "./report/report.ts";
export type { RerunResult } from "./report/rerun-result.ts";
export { formatSandboxLines } from "./report/sandbox-report.ts";
export { rerunAll } from "./rerun-all.ts";
export { joinShards, saveShard } from "./shards.ts";
