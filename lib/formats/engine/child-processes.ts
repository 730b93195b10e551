import type { Run } from "./manifest.ts";

/** In `requires`, the permission to start processes. The engine grants it; the project provides the other entries. */
export const childProcesses = "child-processes";

/** Returns whether a run has the permission. An observed run needs none. */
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
