// biome-ignore-all lint/performance/noBarrelFile: an entry point of the workspace package.

// Executing runs and comparing their outputs.

export {
  readersOf,
  rerunEdited,
  showAcceptedResults,
  staleRuns,
} from "../developing/rerun-edited.ts";
export { watchFiles } from "../developing/watch-files.ts";
export { acceptedOutputs, filesOf, type Outputs } from "./accepted.ts";
export { type Judged, judge, rowOf } from "./compare.ts";
export { parsedJson, sha256 } from "./differences.ts";
export { execute, plainSurroundings, readMaterials } from "./execute.ts";
export type { Execution } from "./execution.ts";
export { bytesOfContent, type Content } from "./inputs/content.ts";
export { commitOf, machine } from "./machine.ts";
export { readManifest } from "./manifest-file.ts";
export { followed } from "./progress.ts";
export { canPublish, explanation, progressLine, reportToWorkflow, tally } from "./report.ts";
export { type Rerun, rerunAll, writeAll } from "./rerun-all.ts";
export { sandboxLines } from "./sandbox-report.ts";
export { joinShards, saveShard } from "./shards.ts";
export { UnusableFile } from "./unusable-file.ts";
