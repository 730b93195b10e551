import { createGitRunner } from "../../git/repositories.ts";
import { root } from "../../project.ts";
import { createProblem } from "../published-copy.ts";
import type { Problem } from "../standalone/index.ts";
import { type BuildRecord, listUnavailable } from "./build-record.ts";
import { commitPattern } from "./hints.ts";
import type { Rebuild } from "./rebuild.ts";

/**
 * Returns the problems of a comparison. A difference fails, unless the reviewer's side confirms that the rebuild is
 * unsuitable: it lacks a run, or the clone has the other commit that the site names.
 */
export function judgeDifferences(
  found: readonly Problem[],
  published: BuildRecord,
  rebuild: Rebuild,
): Problem[] {
  const lacksRun = rebuild.record.notRun.some((id) => !rebuild.recordedRuns.has(id));
  const isInconclusive = lacksRun || isOtherKnownCommit(published.facts.commit ?? "", rebuild);
  return [
    ...listUnavailable(published, rebuild).map((cause) =>
      createProblem("could not check", "--against", cause),
    ),
    ...found
      .toSorted((left, right) => (left.name < right.name ? -1 : Number(left.name > right.name)))
      .map((each) => (isInconclusive ? { ...each, kind: "could not check" as const } : each)),
  ];
}

/** The reviewer's clone has the rebuilt commit, and contains either the rebuild or the current project. */
function isOtherKnownCommit(claimed: string, { address, record }: Rebuild): boolean {
  const { commit: built = "" } = record.facts;
  if (claimed === built) return false;
  return [address, root].some((clone) => hasCommit(clone, built) && hasCommit(clone, claimed));
}

/** A tag or an abbreviation does not count, because it could be another name of the rebuilt commit. */
function hasCommit(clone: string, sha: string): boolean {
  if (!commitPattern.test(sha)) return false;
  const args = ["rev-parse", "--quiet", "--verify", `${sha}^{commit}`];
  return createGitRunner(clone)(args)?.[0]?.trim() === sha;
}
