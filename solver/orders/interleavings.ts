import { append, appended, type GrowingInts, growingInts } from "./growing-ints.ts";
import {
  componentOf,
  copyComponents,
  numberOfVector,
  type VectorTable,
  vectorTable,
} from "./vector-table.ts";

/**
 * Threads that take atomic steps on shared cells. A thread's position and a cell's value are numbers, to which
 * only the caller gives meaning.
 */
export type Threads = {
  /** Where each thread starts. */
  readonly positions: readonly number[];
  /** The value that each cell starts with. */
  readonly cells: readonly number[];
  /**
   * Takes the step at `position`: changes `cells` and returns the next position. Returns `blocked` when the
   * thread has to wait; changes to `cells` are then ignored.
   */
  readonly step: (position: number, cells: Int32Array) => number;
  readonly hasEnded: (position: number) => boolean;
};

export const blocked = -1;

/** A step is packed into one number, with a byte for each of the places in it. */
export const threadsMax = 255;

/**
 * Every state that some interleaving reaches, as an acyclic graph. Node 0 is the start.
 *
 * A step depends on the position alone, not on the thread that stands there. So a node lists the positions in
 * ascending order, and stands for every state that assigns them to threads, equal operations or not. An index
 * into that list is a place. Threads at one position share an edge, whose multiplicity keeps counts exact.
 */
export type Graph = {
  readonly threads: Threads;
  /** By node: the positions in ascending order, then the cells. */
  readonly vectors: VectorTable;
  readonly nodes: number;
  /** The edges of node n are those from `first[n]` to before `first[n + 1]`. */
  readonly first: Int32Array;
  readonly target: Int32Array;
  /** By edge: the place that steps, its place in the target, and how many threads could take the step. */
  readonly stepped: Int32Array;
  /** The first node of each depth; `undefined` when paths of different lengths lead to one node. */
  readonly levels: readonly number[] | undefined;
  /** False when the bound on steps stopped the search; nodes from `expanded` on have no edges then. */
  readonly complete: boolean;
  readonly expanded: number;
};

export const placeOf = (stepped: number): number => stepped & 0xff;
export const placeAfter = (stepped: number): number => (stepped >> 8) & 0xff;
export const multiplicityOf = (stepped: number): number => stepped >> 16;

/** Explores breadth first, and expands no further node once it has taken `stepsMax` steps. */
export function explore(threads: Threads, stepsMax: number): Graph {
  const search = startSearch(threads);
  const { vectors, target, stepped } = search;
  const first = growingInts();
  const levels = [0];
  let node = 0;
  for (; node < vectors.size && target.size < stepsMax; node += 1) {
    if (node === search.levelEnd) {
      levels.push(node);
      search.levelEnd = vectors.size;
    }
    append(first, target.size);
    expand(search, node);
  }
  while (first.size <= vectors.size) append(first, target.size);
  return {
    threads,
    vectors,
    nodes: vectors.size,
    first: appended(first),
    target: appended(target),
    stepped: appended(stepped),
    levels: search.isLayered ? levels : undefined,
    complete: node === vectors.size,
    expanded: node,
  };
}

type Search = Pick<Graph, "threads" | "vectors"> & {
  readonly target: GrowingInts;
  readonly stepped: GrowingInts;
  /** Scratch space for the state after a step, and a view of its cells. */
  readonly state: Int32Array;
  readonly cells: Int32Array;
  /** The first node that is deeper than the one being expanded. */
  levelEnd: number;
  isLayered: boolean;
};

function startSearch(threads: Threads): Search {
  const { positions, cells } = threads;
  if (positions.length > threadsMax) {
    throw new RangeError(`${positions.length} threads; at most ${threadsMax}`);
  }
  const state = Int32Array.from([...positions.toSorted((a, b) => a - b), ...cells]);
  const vectors = vectorTable(state.length);
  numberOfVector(vectors, state);
  return {
    threads,
    vectors,
    target: growingInts(),
    stepped: growingInts(),
    state,
    cells: state.subarray(positions.length),
    levelEnd: 1,
    isLayered: true,
  };
}

/** Adds an edge for each distinct position of the node at which a thread can step. */
function expand(search: Search, node: number): void {
  const { threads, vectors, state } = search;
  const places = threads.positions.length;
  for (let place = 0, after = 0; place < places; place = after) {
    const position = componentOf(vectors, node, place);
    while (after < places && componentOf(vectors, node, after) === position) after += 1;
    if (threads.hasEnded(position)) continue;
    copyComponents(vectors, node, 0, state);
    const next = threads.step(position, search.cells);
    if (next === blocked) continue;
    const moved = replaceSorted(state, places, place, next);
    const reached = numberOfVector(vectors, state);
    if (reached < search.levelEnd) search.isLayered = false;
    append(search.target, reached);
    append(search.stepped, place | (moved << 8) | ((after - place) << 16));
  }
}

/** Replaces the position at `place`, keeps the positions sorted, and returns the first place of the new one. */
function replaceSorted(state: Int32Array, places: number, place: number, next: number): number {
  let at = place;
  for (; at + 1 < places && (state[at + 1] ?? 0) < next; at += 1) state[at] = state[at + 1] ?? 0;
  for (; at > 0 && (state[at - 1] ?? 0) >= next; at -= 1) state[at] = state[at - 1] ?? 0;
  state[at] = next;
  return at;
}

/** Returns whether the node has no edge: every thread has ended or is blocked. */
export function isLast({ first }: Graph, node: number): boolean {
  return first[node] === first[node + 1];
}

export function allEnded(graph: Graph, node: number): boolean {
  if (!isLast(graph, node)) return false;
  const { threads, vectors } = graph;
  return threads.positions.every((_, place) => threads.hasEnded(componentOf(vectors, node, place)));
}

/** Returns the values of the cells in a node. A caller that visits many nodes passes `cells` to be reused. */
export function cellsIn(
  { threads, vectors }: Graph,
  node: number,
  cells = new Int32Array(threads.cells.length),
): Int32Array {
  copyComponents(vectors, node, threads.positions.length, cells);
  return cells;
}
