import type { RaceEnd } from "@receipts/formats/solver/race.ts";
import type { StepGraph } from "../explore/graph.ts";
import type { ExploredLevel } from "../race-level.ts";
import { overlapLabel } from "../report/undecided-text.ts";

/** The indexes of the rules that returned no row or null, for each outcome in a graph. */
export type InconclusiveRules = WeakMap<RaceEnd, readonly number[]>;

/** Returns a note for each rule that returned no row or null in some interleavings of a completely explored level. */
export function getInconclusiveNotes(
  rules: readonly { readonly name: string }[],
  { graph, overlap }: ExploredLevel,
  inconclusive: InconclusiveRules,
): readonly string[] {
  return rules.flatMap(({ name }, index) => {
    const isInconclusive = (end: RaceEnd) => inconclusive.get(end)?.includes(index) === true;
    const formatShare = (pass: StepGraph, suffix: string) => {
      const count = countPaths(pass, isInconclusive);
      return count === 0n
        ? undefined
        : `${count} of ${countPaths(pass, () => true)} interleavings${suffix}`;
    };
    const share =
      formatShare(graph, "") ?? (overlap && formatShare(overlap.graph, ` ${overlapLabel}`));
    return share === undefined
      ? []
      : `The rule "${name}" returned no row or null in ${share}, which does not break it. If it should, write select coalesce((QUERY), false).`;
  });
}

/** Counts the interleavings whose outcome satisfies a condition, including those that the reduction skipped. */
function countPaths(graph: StepGraph, isCounted: (end: RaceEnd) => boolean): bigint {
  const counts = new Map<StepGraph, bigint>();
  const visit = (node: StepGraph): bigint => {
    const own = node.end !== undefined && isCounted(node.end) ? 1n : 0n;
    const count = counts.get(node) ?? node.steps.reduce((sum, { next }) => sum + visit(next), own);
    counts.set(node, count);
    return count;
  };
  return visit(graph);
}
