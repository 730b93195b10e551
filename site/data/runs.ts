import { getPublishedRuns, getRunById } from "@receipts/astro/context/project.ts";

/** Returns every run, in the manifest's order, with the verdict of the rerun that preceded this build. */
export const getRuns = getPublishedRuns;

/** Returns the run with this id. Fails the build if the manifest has no such run. */
export const getRun = getRunById;

/** Returns whether all of these runs were executed for this build. If not, a page must not claim that they ran. */
export function wereExecuted(...ids: readonly string[]): boolean {
  return ids.every((id) => getRun(id).verdict !== "unavailable" && !getRun(id).run.recorded);
}
