import fc from "fast-check";
import { expect, test } from "vitest";
import { assertLaw } from "../law.testing.ts";
import { countPaths, endingPaths, forwardOrder, total } from "./count-paths.ts";
import { fewestPreemptions } from "./fewest-preemptions.ts";
import { allEnded, blocked, cellsIn, explore, type Threads } from "./interleavings.ts";

/**
 * Small random programs, and every one of their interleavings by walking them all. A thread's step
 * reads a cell, writes one, waits for a value, or does all of it at once. Threads may be equal, and
 * different ones may reach the same position.
 */

type Instruction = {
  readonly waitsFor: readonly [cell: number, value: number] | undefined;
  readonly reads: number;
  /** What it adds to what it read, and where it puts the sum, both modulo 3. */
  readonly adds: number;
  readonly writes: number | undefined;
};

const instruction: fc.Arbitrary<Instruction> = fc.record({
  waitsFor: fc.oneof(fc.constant(undefined), fc.tuple(fc.nat({ max: 1 }), fc.nat({ max: 2 }))),
  reads: fc.nat({ max: 1 }),
  adds: fc.nat({ max: 2 }),
  writes: fc.option(fc.nat({ max: 1 }), { nil: undefined }),
});

/** Up to four threads; each runs one of up to three programs of up to three instructions, or its tail. */
const model = fc
  .array(fc.array(instruction, { maxLength: 3 }), { minLength: 1, maxLength: 3 })
  .chain((programs) =>
    fc.record({
      programs: fc.constant(programs),
      runs: fc.array(
        fc.tuple(
          fc.nat({ max: programs.length - 1 }),
          fc.constantFrom(0, 0, 1),
          fc.nat({ max: 1 }),
        ),
        { minLength: 1, maxLength: 4 },
      ),
    }),
  );

type Model = {
  readonly programs: readonly (readonly Instruction[])[];
  readonly runs: readonly (readonly [program: number, at: number, held: number])[];
};

/** A position is program, instruction and the value held, which every step adds to. */
const encode = (program: number, at: number, held: number): number => (program * 8 + at) * 3 + held;

function threadsOf({ programs, runs }: Model): Threads {
  const instructionAt = (position: number): Instruction | undefined => {
    const place = Math.floor(position / 3);
    return programs[Math.floor(place / 8)]?.[place % 8];
  };
  return {
    positions: runs.map((run) => encode(...run)),
    cells: [0, 0],
    hasEnded: (position) => instructionAt(position) === undefined,
    step: (position, cells) => {
      const at = instructionAt(position);
      if (at === undefined) throw new Error("stepped after the end");
      if (at.waitsFor !== undefined && cells[at.waitsFor[0]] !== at.waitsFor[1]) return blocked;
      const held = ((position % 3) + (cells[at.reads] ?? 0) + at.adds) % 3;
      if (at.writes !== undefined) cells[at.writes] = held;
      const place = Math.floor(position / 3);
      return encode(Math.floor(place / 8), (place % 8) + 1, held);
    },
  };
}

type Walk = {
  whole: bigint;
  safe: bigint;
  states: Set<string>;
  /** Whether threads that started apart stood at one position with a step to take. */
  hasMet: boolean;
  fewest: readonly [preemptions: number, steps: number] | undefined;
};

/** A state with the threads told apart, and the state after the step of each thread that can take one. */
type State = { readonly isBad: boolean; readonly next: ReadonlyMap<number, State> };

type Stand = {
  readonly last: number;
  readonly preemptions: number;
  readonly steps: number;
  readonly safe: boolean;
};

/** Walks every interleaving, one after the other. */
function walkAll(threads: Threads, isBad: (cells: Int32Array) => boolean): Walk {
  const walk: Walk = { whole: 0n, safe: 0n, states: new Set(), hasMet: false, fewest: undefined };
  const known = new Map<string, State>();
  const stateOf = (positions: readonly number[], cells: Int32Array<ArrayBuffer>): State => {
    const key = `${positions} ${cells}`;
    const found = known.get(key);
    if (found !== undefined) return found;
    const state = { isBad: isBad(cells), next: new Map<number, State>() };
    known.set(key, state);
    walk.states.add(`${positions.toSorted()} ${cells}`);
    for (const [thread, position] of positions.entries()) {
      const step = stepFrom(threads, position, cells);
      if (step === undefined) continue;
      walk.hasMet ||= threads.positions[positions.indexOf(position)] !== threads.positions[thread];
      state.next.set(thread, stateOf(positions.with(thread, step.moved), step.after));
    }
    return state;
  };
  const visit = (state: State, stand: Stand): void => {
    if (state.isBad) note(walk, stand);
    const safe = stand.safe && !state.isBad;
    if (state.next.size === 0) count(walk, safe);
    for (const [thread, after] of state.next) {
      const preemptions =
        stand.preemptions + Number(thread !== stand.last && state.next.has(stand.last));
      visit(after, { last: thread, preemptions, steps: stand.steps + 1, safe });
    }
  };
  const start = stateOf(threads.positions, Int32Array.from(threads.cells));
  visit(start, { last: -1, preemptions: 0, steps: 0, safe: true });
  return walk;
}

function stepFrom(
  threads: Threads,
  position: number,
  cells: Int32Array<ArrayBuffer>,
): { readonly moved: number; readonly after: Int32Array<ArrayBuffer> } | undefined {
  if (threads.hasEnded(position)) return undefined;
  const after = Int32Array.from(cells);
  const moved = threads.step(position, after);
  return moved === blocked ? undefined : { moved, after };
}

function count(walk: Walk, safe: boolean): void {
  walk.whole += 1n;
  if (safe) walk.safe += 1n;
}

function note(walk: Walk, { preemptions, steps }: Stand): void {
  const [most, length] = walk.fewest ?? [Number.POSITIVE_INFINITY, 0];
  if (preemptions < most || (preemptions === most && steps < length)) {
    walk.fewest = [preemptions, steps];
  }
}

test("law: the graph has the states, the counts and the clearest way of all interleavings", () => {
  let met = 0;
  assertLaw(
    fc.property(model, fc.nat({ max: 2 }), fc.nat({ max: 2 }), (random, first, second) => {
      const threads = threadsOf(random);
      const isBad = (cells: Int32Array): boolean => cells[0] === first && cells[1] === second;
      const walk = walkAll(threads, isBad);
      const graph = explore(threads, Number.MAX_SAFE_INTEGER);
      const order = forwardOrder(graph);
      const bad = (node: number): boolean => isBad(cellsIn(graph, node));
      expect(graph.complete).toBe(true);
      expect(graph.nodes).toBe(walk.states.size);
      expect(total(countPaths(graph, order, () => true))).toBe(walk.whole);
      expect(total(countPaths(graph, order, (node) => !bad(node)))).toBe(walk.safe);
      const general = { ...order, depths: undefined };
      expect(total(countPaths(graph, general, (node) => !bad(node)))).toBe(walk.safe);
      if (walk.hasMet) met += 1;
      const path = fewestPreemptions(graph, bad, threads.positions);
      expect(path && [path.preemptions, path.threads.length]).toEqual(walk.fewest);
      const end = followed(threads, path?.threads ?? []);
      if (path !== undefined)
        expect([isBad(end.cells), end.preemptions]).toEqual([true, path.preemptions]);
    }),
    { numRuns: 900, reached: () => expect(met).toBeGreaterThan(20) },
  );
});

// Paths to the first bad state are mostly too short for threads to meet on them.
test("law: the schedule to each last node reaches its cells with the reported preemptions", () => {
  assertLaw(
    fc.property(model, (random) => {
      const threads = threadsOf(random);
      const graph = explore(threads, Number.MAX_SAFE_INTEGER);
      for (const { node } of endingPaths(graph, forwardOrder(graph), () => true)) {
        const path = fewestPreemptions(graph, (each) => each === node, threads.positions);
        expect(followed(threads, path?.threads ?? [])).toEqual({
          cells: cellsIn(graph, node),
          preemptions: path?.preemptions,
        });
      }
    }),
    { numRuns: 900 },
  );
});

/** Follows a schedule, and returns the cells at its end and its preemptions. */
function followed(threads: Threads, schedule: readonly number[]) {
  const positions = [...threads.positions];
  const cells = Int32Array.from(threads.cells);
  let preemptions = 0;
  for (const [at, thread] of schedule.entries()) {
    const last = schedule[at - 1] ?? thread;
    if (last !== thread && stepFrom(threads, positions[last] ?? 0, cells)) preemptions += 1;
    const moved = threads.step(positions[thread] ?? 0, cells);
    if (moved === blocked) throw new Error(`thread ${thread} is blocked`);
    positions[thread] = moved;
  }
  return { cells, preemptions };
}

test("law: a bound on steps is reached or makes no difference", () => {
  assertLaw(
    fc.property(model, fc.nat({ max: 40 }), (random, stepsMax) => {
      const whole = explore(threadsOf(random), Number.MAX_SAFE_INTEGER);
      const part = explore(threadsOf(random), stepsMax);
      expect(part.complete).toBe(part.nodes === whole.nodes && part.expanded === whole.nodes);
      if (part.complete) expect(part.target).toEqual(whole.target);
      else expect(part.target.length).toBeGreaterThanOrEqual(stepsMax);
    }),
  );
});

test("law: a node in which all threads have ended has no edge", () => {
  assertLaw(
    fc.property(model, (random) => {
      const graph = explore(threadsOf(random), Number.MAX_SAFE_INTEGER);
      for (let node = 0; node < graph.nodes; node += 1) {
        const isLast = graph.first[node] === graph.first[node + 1];
        if (allEnded(graph, node)) expect(isLast).toBe(true);
      }
    }),
  );
});
