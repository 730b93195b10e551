import type { Run } from "./manifest.ts";

/**
 * The `requires` entry that permits a run to start child processes. The receipts engine itself grants this permission,
 * whereas all other requirements are provided by the project that uses the engine.
 */
export const childProcesses = "child-processes";

/**
 * Returns whether a run requests the permission to start child processes. An observed run (one whose inputs were found
 * by tracing) does not need it.
 */
export function mayStartProcesses({
  requires,
  observed,
}: Pick<Run, "requires" | "observed">): boolean {
  return observed !== true && requires.includes(childProcesses);
}

/** Returns the requirements of a run that the project provides. */
export function getProjectRequirements(
  run: Pick<Run, "requires" | "observed">,
): Pick<Run, "requires"> {
  if (!mayStartProcesses(run)) return run;
  return { ...run, requires: run.requires.filter((name) => name !== childProcesses) };
}
