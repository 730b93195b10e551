import { expect, test } from "vitest";
import { choose, countPaths, forwardOrder, shuffled, total } from "./count-paths.ts";
import { fewestPreemptions } from "./fewest-preemptions.ts";
import { cellsIn, explore, type Threads } from "./interleavings.ts";
import { childOf, emptyTrie, entryAt, root, setEntry, unset } from "./trie.ts";
import { componentOf, numberOfVector, vectorTable } from "./vector-table.ts";

/** Threads that each read a counter and then write what they read and one more. */
function increments(threads: number): Threads {
  // A position: 0 before the read, n + 1 with n in hand, -2 at the end.
  return {
    positions: Array.from({ length: threads }, () => 0),
    cells: [0],
    hasEnded: (position) => position === -2,
    step: (position, cells) => {
      if (position === 0) return (cells[0] ?? 0) + 1;
      cells[0] = position;
      return -2;
    },
  };
}

// `a` reads and `A` writes for one thread, `b` and `B` for the other.
// Six interleavings: aAbB abAB abBA baAB baBA bBaA. Only the first and the last count to two.
test("two increments have six interleavings, and four of them lose one", () => {
  const graph = explore(increments(2), 100);
  const order = forwardOrder(graph);
  const isLost = (node: number): boolean =>
    graph.first[node] === graph.first[node + 1] && cellsIn(graph, node)[0] !== 2;
  expect(total(countPaths(graph, order, () => true))).toBe(6n);
  expect(total(countPaths(graph, order, (node) => !isLost(node)))).toBe(2n);
  expect(fewestPreemptions(graph, isLost, [0, 1])).toMatchObject({
    threads: [0, 1, 1, 0],
    preemptions: 1,
  });
});

// 6! / 2!^3 = 90 interleavings of three increments; the six serial ones lose nothing.
//
// Nodes, by how many threads have written. None: 0 to 3 have read (4). One: the other two each wait, hold 0
// or hold 1 (6). Two: the counter is 1 or 2, and the third waits or holds anything up to it (7). Three (3).
test("three increments: 90 interleavings in 20 nodes, and 84 lose one", () => {
  const graph = explore(increments(3), 1000);
  const order = forwardOrder(graph);
  const keeps = (node: number): boolean =>
    graph.first[node] !== graph.first[node + 1] || cellsIn(graph, node)[0] === 3;
  expect(countPaths(graph, order, () => true)[6]).toBe(90n);
  expect(total(countPaths(graph, order, keeps))).toBe(6n);
  expect(graph.nodes).toBe(20);
});

test("ranks break ties between schedules", () => {
  const graph = explore(increments(3), 1000);
  const path = fewestPreemptions(graph, (node) => cellsIn(graph, node)[0] === 3, [2, 0, 1]);
  expect(path).toEqual({ threads: [1, 1, 2, 2, 0, 0], preemptions: 0 });
});

// 22! / 2!^11, where a count that is a number would have been rounded.
test("counts beyond the safe integers are exact, by length or not", () => {
  const graph = explore(increments(11), Number.MAX_SAFE_INTEGER);
  const order = forwardOrder(graph);
  let expected = 1n;
  for (let step = 1n; step <= 22n; step += 1n) expected *= step;
  for (const depths of [order.depths, undefined]) {
    const counts = countPaths(graph, { ...order, depths }, () => true);
    expect(counts[22]).toBe(expected / 2n ** 11n);
  }
});

test("what is independent is shuffled: two threads of 2 steps with one of 3", () => {
  const two = [0n, 0n, 0n, 0n, 6n];
  const three = [0n, 0n, 0n, 1n];
  expect(total(shuffled(two, three))).toBe(6n * 35n);
  expect([choose(7, 3), choose(5, 0), choose(0, 0)]).toEqual([35n, 1n, 1n]);
});

test("a table of vectors gives each vector one number, through growing", () => {
  const table = vectorTable(3);
  const vectorOf = (seed: number): Int32Array => Int32Array.from([seed % 7, -seed, seed * seed]);
  const numbers = Array.from({ length: 5000 }, (_, seed) => numberOfVector(table, vectorOf(seed)));
  expect(numbers).toEqual(Array.from({ length: 5000 }, (_, seed) => seed));
  expect(numberOfVector(table, vectorOf(123))).toBe(123);
  expect(table.size).toBe(5000);
  expect([0, 1, 2].map((at) => componentOf(table, 5, at))).toEqual([5, -5, 25]);
});

test("a trie keeps its entries while it grows", () => {
  const trie = emptyTrie();
  const seeds = Array.from({ length: 5000 }, (_, seed) => seed);
  const nodeOf = (seed: number) =>
    childOf(trie, childOf(trie, root, (seed % 70) - 35), Math.floor(seed / 70));
  for (const seed of seeds) setEntry(trie, nodeOf(seed), seed);
  expect([...seeds, 5000].map((seed) => entryAt(trie, nodeOf(seed)))).toEqual([...seeds, unset]);
});

test("a state that ways of several lengths lead to is one node", () => {
  // The first thread takes one step to its end while the cell holds 0, and two once the second has written.
  const graph = explore(
    {
      positions: [1, 3],
      cells: [0],
      step: (position, cells) => {
        if (position === 1) return cells[0] === 0 ? 0 : 2;
        if (position === 3) cells[0] = 1;
        return 0;
      },
      hasEnded: (position) => position === 0,
    },
    100,
  );
  const states = Array.from({ length: graph.nodes }, (_, node) =>
    [0, 1, 2].map((component) => componentOf(graph.vectors, node, component)).join(" "),
  );
  expect(states.toSorted()).toEqual(["0 0 1", "0 1 1", "0 2 1", "0 3 0", "1 3 0"]);
  expect(graph.levels).toBeUndefined();
});
