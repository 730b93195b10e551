import { append, growingInts } from "../../orders/growing-ints.ts";
import { numberAt } from "../../orders/numbers.ts";
import { pairTable } from "../../orders/pair-table.ts";
import type { Touch } from "./unfold.ts";

/** Runs one atomic piece of a program from a position: changes `cells` and returns a number. */
type Run = (from: number, cells: Int32Array, touch: Touch) => number;

/**
 * Memoizes `run` by the position and the values that it reads, which are all that it can depend on. Marks in
 * `touched` every cell that a run reads or writes.
 *
 * The memo is a trie of integers, since millions of small objects would cost more than running again.
 */
export function remembered(
  run: Run,
  touched: boolean[],
): (from: number, cells: Int32Array) => number {
  /** Numbers a node by its parent and the value read there, and a root by its position. */
  const nodeOf = pairTable();
  /** By node: the cell that is read next, or `~at` for the outcome at that offset. */
  const next: number[] = [];
  /** An outcome is the result, the number of writes, then the cell and value of each write. */
  const outcomes = growingInts();

  function learn(from: number, cells: Int32Array): number {
    let node = nodeOf(~from, 0);
    const written: number[] = [];
    const known: number[] = [];
    const result = run(from, cells, (cell, how, value) => {
      touched[cell] = true;
      if (how === "write" && !written.includes(cell)) written.push(cell);
      // The run's earlier reads determine the value of a cell that it has touched already.
      if (known.includes(cell)) return;
      known.push(cell);
      if (how === "write") return;
      next[node] = cell;
      node = nodeOf(node, value);
    });
    next[node] = ~outcomes.size;
    append(outcomes, result);
    append(outcomes, written.length);
    for (const cell of written) {
      append(outcomes, cell);
      append(outcomes, numberAt(cells, cell));
    }
    return result;
  }

  return (from, cells) => {
    let node = nodeOf(~from, 0);
    for (let cell = next[node]; cell !== undefined; cell = next[node]) {
      if (cell < 0) return replay(outcomes.values, ~cell, cells);
      node = nodeOf(node, numberAt(cells, cell));
    }
    return learn(from, cells);
  };
}

function replay(outcomes: Int32Array, at: number, cells: Int32Array): number {
  const end = at + 2 + 2 * numberAt(outcomes, at + 1);
  for (let write = at + 2; write < end; write += 2) {
    cells[numberAt(outcomes, write)] = numberAt(outcomes, write + 1);
  }
  return numberAt(outcomes, at);
}
