import { getInt } from "./int-array.ts";
import type { StateGraph } from "./interleavings.ts";

const unknown = 0;
const unreachable = 1;
const reachable = 2;

/** Returns a function that tells whether a path leads from a node to a goal. It searches depth first, and keeps its answers. */
export function createReachabilityTest(
  { nodeCount, edgeOffsets, edgeTargets }: StateGraph,
  isGoal: (node: number) => boolean,
): (node: number) => boolean {
  const answers = new Uint8Array(nodeCount);
  const path: number[] = [];

  /** Returns a node's answer, or extends the path with a successor whose answer it needs first. The graph has no cycles. */
  function decide(node: number): number {
    if (isGoal(node)) return reachable;
    const end = getInt(edgeOffsets, node + 1);
    for (let edge = getInt(edgeOffsets, node); edge < end; edge += 1) {
      const target = getInt(edgeTargets, edge);
      const answer = answers[target] ?? unreachable;
      if (answer === unknown) path.push(target);
      if (answer !== unreachable) return answer;
    }
    return unreachable;
  }

  return (start) => {
    if (answers[start] === unknown) path.push(start);
    for (let node = path.at(-1); node !== undefined; node = path.at(-1)) {
      answers[node] = decide(node);
      if (answers[node] !== unknown) path.pop();
    }
    return answers[start] === reachable;
  };
}
