import { mayStartProcesses } from "@receipts/formats/engine/child-processes.ts";
import type { Run } from "@receipts/formats/engine/manifest.ts";

/** How a run is executed. A run that was declared by hand differs from an observed one only in these options. */
export type RunOptions = {
  /**
   * Discovers the inputs and outputs, and ignores temporary files. Also fixes paths, modification times and hash seeds,
   * and mounts libraries and large inputs in the workspace.
   */
  readonly isTraced: boolean;
  /** Starts Node under its permission model. */
  readonly restrictsNode: boolean;
  /** Uses a sandbox in which the command can start servers and nested sandboxes. */
  readonly allowsServers: boolean;
};

export function getRunOptions(run: Run): RunOptions {
  const [isTraced, allowsServers] = [run.observed === true, mayStartProcesses(run)];
  const restrictsNode = !isTraced && !allowsServers;
  return { isTraced, restrictsNode, allowsServers };
}
