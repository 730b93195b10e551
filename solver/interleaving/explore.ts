import { connectedGroups } from "../orders/groups.ts";
import { cellsIn, explore, type Graph, type Threads, threadsMax } from "../orders/interleavings.ts";
import { questionFault } from "../program/fault.ts";
import type { Model } from "./program/model.ts";
import { remembered } from "./program/remember.ts";
import { ended } from "./program/unfold.ts";

/** Operations that share cells or properties only with each other, and their state graph. */
export type Group = {
  /** Places in the scenario, ascending; thread n of the graph is member n. */
  readonly members: readonly number[];
  /** By member: its class of equal operations, which breaks ties between schedules. */
  readonly ranks: readonly number[];
  readonly graph: Graph;
  /** By cell: whether a member was seen to read or write it. */
  readonly touched: readonly boolean[];
  readonly properties: readonly Answers[];
};

/** The value of one property in every state of a group. */
type Answers = {
  /** By node: 1 for true. */
  readonly answers: Uint8Array;
  /** By cell: whether the property read it in some state. */
  readonly reads: readonly boolean[];
};

export type Exploration = {
  readonly groups: readonly Group[];
  readonly complete: boolean;
  /** Steps taken in all, those of smaller groups that were joined later included. */
  readonly steps: number;
};

/**
 * Explores operations in separate groups as far as that is sound. It starts with each operation alone, and
 * merges groups that touched one cell or that one property reads, until none are left to merge. No group then
 * touches a cell of another, so it behaves in any interleaving as it did alone (by induction on the steps).
 */
export function exploreGroups(model: Model, stepsMax: number): Exploration {
  let steps = 0;
  const exploreGroup = (members: readonly number[]): Group => {
    const group = explored(model, members, Math.max(0, stepsMax - steps));
    steps += group.graph.target.length;
    return group;
  };
  let groups = model.operations.map((_, operation) => exploreGroup([operation]));
  for (;;) {
    const joined = connectedGroups(model.operations.length, linksOf(model, groups));
    if (joined.length === groups.length) break;
    const known = groups;
    groups = joined.map(
      (members) =>
        known.find((group) => String(group.members) === String(members)) ?? exploreGroup(members),
    );
  }
  return { groups, complete: groups.every(({ graph }) => graph.complete), steps };
}

/** Explores one group. Throws a `FaultError` when it has more than `threadsMax` members. */
function explored(model: Model, members: readonly number[], stepsMax: number): Group {
  if (members.length > threadsMax) {
    throw questionFault(
      `/operations/${members[threadsMax]}`,
      `${members.length} operations share cells, and at most ${threadsMax} can be explored together.`,
      "Remove some operations: most concurrency bugs need only a few.",
    );
  }
  const touched = model.cells.map(() => false);
  const operations = members.flatMap((member) => model.operations[member] ?? []);
  const threads: Threads = {
    positions: operations.map(({ start }) => start),
    cells: [...model.initial],
    step: model.unfolding.rememberedStep(touched),
    hasEnded: (position) => position === ended,
  };
  const graph = explore(threads, stepsMax);
  const ranks = operations.map((operation) => operation.class);
  return { members, ranks, graph, touched, properties: answersIn(model, graph) };
}

function answersIn({ properties, cells, unfolding }: Model, graph: Graph): readonly Answers[] {
  const state = new Int32Array(cells.length);
  return properties.map((property) => {
    const reads = cells.map(() => false);
    const ask = remembered(
      (_, values, touch) => (unfolding.ask(property, values, touch) ? 1 : 0),
      reads,
    );
    const answers = new Uint8Array(graph.nodes);
    for (let node = 0; node < graph.nodes; node += 1) {
      answers[node] = ask(0, cellsIn(graph, node, state));
    }
    return { answers, reads };
  });
}

/** Yields the sets of operations that must be explored together. */
function* linksOf(
  { cells, properties }: Model,
  groups: readonly Group[],
): Generator<readonly number[]> {
  for (const { members } of groups) yield members;
  for (const cell of cells.keys()) {
    yield groups.flatMap(({ members, touched }) => (touched[cell] === true ? members : []));
  }
  for (const property of properties.keys()) {
    yield groups.flatMap((group) => (isAbout(groups, property, group) ? group.members : []));
  }
}

/** Returns whether a group touches a cell that the property reads in any state of any group. */
export function isAbout(groups: readonly Group[], property: number, { touched }: Group): boolean {
  return touched.some(
    (is, cell) => is && groups.some(({ properties }) => properties[property]?.reads[cell] === true),
  );
}
