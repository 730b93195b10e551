import { append, growingInts } from "./growing-ints.ts";
import { type Graph, placeAfter, placeOf } from "./interleavings.ts";
import { numberAt } from "./numbers.ts";
import { componentOf } from "./vector-table.ts";

export type Path = {
  /** The thread that takes each step. */
  readonly threads: readonly number[];
  /** Switches away from a thread that could have gone on. */
  readonly preemptions: number;
};

/**
 * Returns the path to a goal with the fewest preemptions, then the fewest steps, or `undefined` if there is
 * none. Readers understand such a schedule soonest (Musuvathi and Qadeer, "Iterative Context Bounding for
 * Systematic Testing of Multithreaded Programs", 2007). To break ties, it tries threads of lower rank first.
 */
export function fewestPreemptions(
  graph: Graph,
  isGoal: (node: number) => boolean,
  ranks: readonly number[],
): Path | undefined {
  if (!hasGoal(graph, isGoal)) return undefined;
  if (isGoal(0)) return { threads: [], preemptions: 0 };
  const { first, target, stepped, vectors } = graph;
  const width = ranks.length;
  const byRank = [...ranks.keys()].sort(compareRanks);
  // The search visits a node once for each place that can have stepped last.
  const visited = new Uint8Array(graph.nodes * width);
  // Nodes do not record which thread stands where, so each visit does: it is the offset of a record of the
  // visit before, the thread that stepped, and every thread's position.
  const visits = growingInts();
  for (const value of [0, -1, ...graph.threads.positions]) append(visits, value);
  let level: Buckets = [];
  leave(0, 0, bucketAt(level, 0), []);
  for (let preemptions = 0; level.length > 0; preemptions += 1) {
    const next: Buckets = [];
    for (const [steps, bucket] of level.entries()) {
      if (bucket.length === 0) continue;
      const found = searchBucket(bucket, bucketAt(level, steps + 1), bucketAt(next, steps + 1));
      if (found !== undefined) return { threads: threadsUpTo(visits.values, found), preemptions };
    }
    level = next;
  }
  return undefined;

  /** Takes the moves of a bucket, and returns the first visit of a goal. */
  function searchBucket(
    bucket: readonly Move[],
    going: Move[],
    preempting: Move[],
  ): number | undefined {
    for (const move of bucket) {
      if (visited[keyOf(move.edge)] === 1) continue;
      visited[keyOf(move.edge)] = 1;
      const node = numberAt(target, move.edge);
      const visit = arrive(move, node);
      if (isGoal(node)) return visit;
      leave(visit, node, going, preempting);
    }
    return undefined;
  }

  function arrive({ from, edge, thread }: Move, node: number): number {
    const visit = visits.size;
    const position = componentOf(vectors, node, placeAfter(numberAt(stepped, edge)));
    append(visits, from);
    append(visits, thread);
    for (let each = 0; each < width; each += 1) {
      append(visits, each === thread ? position : positionIn(from, each));
    }
    return visit;
  }

  /** Adds the moves from a visit to `preempting` if they cost a preemption, else to `going`. */
  function leave(from: number, node: number, going: Move[], preempting: Move[]): void {
    const last = numberAt(visits.values, from + 1);
    const moves: Move[] = [];
    let canGoOn = false;
    for (let edge = numberAt(first, node); edge < numberAt(first, node + 1); edge += 1) {
      const position = componentOf(vectors, node, placeOf(numberAt(stepped, edge)));
      const thread = threadAt(from, position, last);
      canGoOn ||= thread === last;
      if (visited[keyOf(edge)] === 0) moves.push({ from, edge, thread });
    }
    for (const move of moves.sort((a, b) => compareRanks(a.thread, b.thread))) {
      (canGoOn && move.thread !== last ? preempting : going).push(move);
    }
  }

  /** Chooses among the threads at a position: the one that stepped last, else the first by rank. */
  function threadAt(visit: number, position: number, last: number): number {
    if (last >= 0 && positionIn(visit, last) === position) return last;
    for (const thread of byRank) if (positionIn(visit, thread) === position) return thread;
    throw new Error(`no thread stands at position ${position}`);
  }

  function positionIn(visit: number, thread: number): number {
    return numberAt(visits.values, visit + 2 + thread);
  }

  function keyOf(edge: number): number {
    return numberAt(target, edge) * width + placeAfter(numberAt(stepped, edge));
  }

  function compareRanks(one: number, other: number): number {
    return (ranks[one] ?? 0) - (ranks[other] ?? 0);
  }
}

/** Scans the nodes, which costs far less than a search that finds nothing. */
function hasGoal({ nodes }: Graph, isGoal: (node: number) => boolean): boolean {
  for (let node = 0; node < nodes; node += 1) if (isGoal(node)) return true;
  return false;
}

/** A step that the search can take from a visit. */
type Move = { readonly from: number; readonly edge: number; readonly thread: number };

/** The moves that cost one number of preemptions, by the number of steps before them. */
type Buckets = Move[][];

function bucketAt(buckets: Buckets, steps: number): Move[] {
  while (buckets.length <= steps) buckets.push([]);
  return buckets[steps] ?? [];
}

function threadsUpTo(visits: Int32Array, goal: number): readonly number[] {
  const threads: number[] = [];
  for (let visit = goal; visit !== 0; visit = numberAt(visits, visit)) {
    threads.push(numberAt(visits, visit + 1));
  }
  return threads.reverse();
}
