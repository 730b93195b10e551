import { append, growingInts } from "../../orders/growing-ints.ts";
import { numberAt } from "../../orders/numbers.ts";
import { childOf, emptyTrie, entryAt, root, setEntry, unset } from "../../orders/trie.ts";

/** Reports an access to a cell, with the number of the value. */
export type Touch = (cell: number, how: "read" | "write", value: number) => void;

/** Runs the atomic action numbered `action`: changes `cells` and returns a number. */
type Run = (action: number, cells: Int32Array, touch: Touch) => number;

/**
 * Memoizes `run` by the action and the values that it reads, which are all that it can depend on. Marks in
 * `touched` every cell that a run reads or writes.
 *
 * The memo is a trie of integers, since millions of small objects would cost more than running again.
 */
export function remembered(
  run: Run,
  touched: boolean[],
): (action: number, cells: Int32Array) => number {
  /** By action and values read: the cell that is read next, or `~at` for the outcome at that offset. */
  const trie = emptyTrie();
  /** An outcome is the result, the number of writes, then the cell and value of each write. */
  const outcomes = growingInts();
  // Offset 0 stays unused, since ~0 is `unset`.
  append(outcomes, 0);

  /** By cell: the offset of the last outcome whose run touched it, and of the last whose run wrote it. */
  const touchedIn = new Int32Array(touched.length);
  const writtenIn = new Int32Array(touched.length);

  function learn(action: number, cells: Int32Array): number {
    const at = outcomes.size;
    let node = childOf(trie, root, action);
    const written: number[] = [];
    const result = run(action, cells, (cell, how, value) => {
      if (how === "write" && writtenIn[cell] !== at) {
        writtenIn[cell] = at;
        written.push(cell);
      }
      // The run's earlier reads determine the value of a cell that it has touched already.
      if (how === "read" && touchedIn[cell] !== at) {
        setEntry(trie, node, cell);
        node = childOf(trie, node, value);
      }
      touchedIn[cell] = at;
      touched[cell] = true;
    });
    setEntry(trie, node, ~at);
    append(outcomes, result);
    append(outcomes, written.length);
    for (const cell of written) {
      append(outcomes, cell);
      append(outcomes, numberAt(cells, cell));
    }
    return result;
  }

  return (action, cells) => {
    let node = childOf(trie, root, action);
    for (let cell = entryAt(trie, node); cell !== unset; cell = entryAt(trie, node)) {
      if (cell < 0) return replay(outcomes.values, ~cell, cells);
      node = childOf(trie, node, numberAt(cells, cell));
    }
    return learn(action, cells);
  };
}

function replay(outcomes: Int32Array, at: number, cells: Int32Array): number {
  const end = at + 2 + 2 * numberAt(outcomes, at + 1);
  for (let write = at + 2; write < end; write += 2) {
    cells[numberAt(outcomes, write)] = numberAt(outcomes, write + 1);
  }
  return numberAt(outcomes, at);
}
