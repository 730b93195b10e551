import type { RaceEnd } from "@receipts/formats/solver/race.ts";
import type { ExplorationResult, StepGraph } from "../../search/graph.ts";
import type { ExploredLevel } from "../../search/race-level.ts";
import { overlapLabel } from "./verdict-text.ts";

/** The indexes of the rules that returned no row or null, for each outcome in a graph. */
export type InconclusiveRules = WeakMap<RaceEnd, readonly number[]>;

/** Returns a note for each rule that returned no row or null in some interleavings of a level that passes. */
export function getInconclusiveNotes(
  rules: readonly { readonly name: string }[],
  level: ExploredLevel,
  inconclusive: InconclusiveRules,
): readonly string[] {
  return rules.flatMap(({ name }, index) => {
    const share = formatShare(level, (end) => inconclusive.get(end)?.includes(index) === true);
    return share === undefined
      ? []
      : `The rule "${name}" returned no row or null in ${share}, which does not break it. If it should, write select coalesce((QUERY), false).`;
  });
}

/** Formats how many interleavings have an outcome that satisfies a condition, as in `2 of 6 interleavings`, if any do. */
export function formatShare(
  level: ExploredLevel,
  isCounted: (end: RaceEnd) => boolean,
): string | undefined {
  const formatPass = ({ graph, undecided }: ExplorationResult, suffix: string) => {
    const count = countPaths(graph, isCounted);
    if (count === 0n) return undefined;
    const share = undecided === undefined ? `${count} of ${countPaths(graph, () => true)}` : "some";
    return `${share} interleavings${suffix}`;
  };
  return formatPass(level, "") ?? (level.overlap && formatPass(level.overlap, ` ${overlapLabel}`));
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
