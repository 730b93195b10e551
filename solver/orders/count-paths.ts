import { getInt } from "./int-array.ts";
import { getMultiplicity, isTerminal, type StateGraph } from "./interleavings.ts";

/** The exact number of interleavings, indexed by their length in steps. */
export type PathCounts = readonly bigint[];

/** A topological order of a fully explored graph. */
export type TopologicalOrder = {
  readonly nodes: Int32Array;
  /** The depth of each node. `undefined` when paths of different lengths lead to one node. */
  readonly depths: Int32Array | undefined;
};

export function getTopologicalOrder(graph: StateGraph): TopologicalOrder {
  const { levelStarts, nodeCount } = graph;
  if (levelStarts === undefined) return { nodes: sortTopologically(graph), depths: undefined };
  const depths = new Int32Array(nodeCount);
  for (const [depth, start] of levelStarts.entries()) depths.fill(depth, start);
  const inOrder = new Int32Array(nodeCount);
  for (let node = 0; node < nodeCount; node += 1) inOrder[node] = node;
  return { nodes: inOrder, depths };
}

function sortTopologically({ nodeCount, edgeOffsets, edgeTargets }: StateGraph): Int32Array {
  const inDegrees = new Int32Array(nodeCount);
  for (const node of edgeTargets) inDegrees[node] = getInt(inDegrees, node) + 1;
  const order = new Int32Array(nodeCount);
  let size = 1;
  for (let index = 0; index < size; index += 1) {
    const node = getInt(order, index);
    for (let edge = getInt(edgeOffsets, node); edge < getInt(edgeOffsets, node + 1); edge += 1) {
      const next = getInt(edgeTargets, edge);
      inDegrees[next] = getInt(inDegrees, next) - 1;
      if (inDegrees[next] === 0) {
        order[size] = next;
        size += 1;
      }
    }
  }
  if (size !== nodeCount)
    throw new Error(`${nodeCount - size} states of ${nodeCount} lie on a cycle`);
  return order;
}

/** A node without edges, and the number of paths to it. */
export type TerminalPaths = { readonly node: number; readonly counts: PathCounts };

/**
 * Counts the complete interleavings that visit only allowed nodes, by their last node. An edge counts once for
 * each thread that could take it.
 */
export function countPathsByTerminal(
  graph: StateGraph,
  order: TopologicalOrder,
  isAllowed: (node: number) => boolean,
): readonly TerminalPaths[] {
  return (
    countWithDoubles(graph, order, isAllowed) ??
    countWithBigInts(graph, order, isAllowed) ??
    countByLength(graph, order, isAllowed)
  );
}

/** Counts the complete interleavings that visit only allowed nodes, by length. */
export function countPaths(
  graph: StateGraph,
  order: TopologicalOrder,
  isAllowed: (node: number) => boolean,
): PathCounts {
  return sumPathCounts(countPathsByTerminal(graph, order, isAllowed));
}

export function sumPathCounts(terminals: readonly TerminalPaths[]): PathCounts {
  const sum: bigint[] = [];
  for (const { counts } of terminals) addShiftedCounts(sum, counts, 0, 1n);
  return sum;
}

/**
 * Counts with floating-point numbers, which is the fast path. Returns `undefined` when paths of different lengths lead
 * to one node, or when a count exceeds the safe integers.
 */
function countWithDoubles(
  graph: StateGraph,
  { nodes, depths }: TopologicalOrder,
  isAllowed: (node: number) => boolean,
): readonly TerminalPaths[] | undefined {
  if (depths === undefined) return undefined;
  const { edgeOffsets, edgeTargets, edgeSteps } = graph;
  const pathCounts = new Float64Array(graph.nodeCount);
  pathCounts[0] = 1;
  const terminals: TerminalPaths[] = [];
  for (let index = 0; index < nodes.length; index += 1) {
    const node = getInt(nodes, index);
    const current = pathCounts[node] ?? 0;
    if (current === 0 || !isAllowed(node)) continue;
    // Any count that lost precision in an earlier sum also exceeds this limit, so one check is enough.
    if (current > Number.MAX_SAFE_INTEGER) return undefined;
    const end = getInt(edgeOffsets, node + 1);
    if (edgeOffsets[node] === end)
      terminals.push(createTerminalPaths(node, getInt(depths, node), BigInt(current)));
    for (let edge = getInt(edgeOffsets, node); edge < end; edge += 1) {
      const next = getInt(edgeTargets, edge);
      pathCounts[next] =
        (pathCounts[next] ?? 0) + current * getMultiplicity(getInt(edgeSteps, edge));
    }
  }
  return terminals;
}

function countWithBigInts(
  graph: StateGraph,
  { nodes, depths }: TopologicalOrder,
  isAllowed: (node: number) => boolean,
): readonly TerminalPaths[] | undefined {
  if (depths === undefined) return undefined;
  const { edgeOffsets, edgeTargets, edgeSteps } = graph;
  const pathCounts: bigint[] = [1n];
  const terminals: TerminalPaths[] = [];
  for (const node of nodes) {
    const current = pathCounts[node];
    if (current === undefined || !isAllowed(node)) continue;
    if (isTerminal(graph, node))
      terminals.push(createTerminalPaths(node, getInt(depths, node), current));
    for (let edge = getInt(edgeOffsets, node); edge < getInt(edgeOffsets, node + 1); edge += 1) {
      const next = getInt(edgeTargets, edge);
      pathCounts[next] =
        (pathCounts[next] ?? 0n) + current * BigInt(getMultiplicity(getInt(edgeSteps, edge)));
    }
  }
  return terminals;
}

function createTerminalPaths(node: number, length: number, pathCount: bigint): TerminalPaths {
  const counts: bigint[] = [];
  counts[length] = pathCount;
  return { node, counts };
}

/**
 * Keeps a separate count for each path length in every node. This handles graphs in which paths of different lengths
 * lead to one node.
 */
function countByLength(
  graph: StateGraph,
  { nodes }: TopologicalOrder,
  isAllowed: (node: number) => boolean,
): readonly TerminalPaths[] {
  const pathCounts: (bigint[] | undefined)[] = [[1n]];
  const terminals: TerminalPaths[] = [];
  for (const node of nodes) {
    const current = pathCounts[node];
    pathCounts[node] = undefined;
    if (current === undefined || !isAllowed(node)) continue;
    if (isTerminal(graph, node)) terminals.push({ node, counts: current });
    for (
      let edge = getInt(graph.edgeOffsets, node);
      edge < getInt(graph.edgeOffsets, node + 1);
      edge += 1
    ) {
      const next = getInt(graph.edgeTargets, edge);
      const nextCounts = pathCounts[next] ?? [];
      pathCounts[next] = nextCounts;
      addShiftedCounts(
        nextCounts,
        current,
        1,
        BigInt(getMultiplicity(getInt(graph.edgeSteps, edge))),
      );
    }
  }
  return terminals;
}

/**
 * Adds `counts` to `sum`, shifted by `shift` and multiplied by `factor`. A length that no path has remains a hole in
 * the sparse array.
 */
function addShiftedCounts(
  sum: bigint[],
  counts: readonly bigint[],
  shift: number,
  factor: bigint,
): void {
  counts.forEach((count, length) => {
    const index = length + shift;
    sum[index] = (sum[index] ?? 0n) + (factor === 1n ? count : count * factor);
  });
}

/** Counts the interleavings of two independent sets of threads. */
export function interleaveCounts(left: PathCounts, right: PathCounts): PathCounts {
  const combined: bigint[] = [];
  left.forEach((a, i) => {
    right.forEach((b, j) => {
      combined[i + j] = (combined[i + j] ?? 0n) + a * b * binomial(i + j, i);
    });
  });
  return combined;
}

export function countTotal(counts: PathCounts): bigint {
  return counts.reduce((sum, count) => sum + count, 0n);
}

/** Returns the binomial coefficient. */
export function binomial(n: number, k: number): bigint {
  let coefficient = 1n;
  for (let index = 1; index <= Math.min(k, n - k); index += 1) {
    coefficient = (coefficient * BigInt(n + 1 - index)) / BigInt(index);
  }
  return coefficient;
}
