import { getInt } from "../../orders/int-array.ts";
import { appendInt, createIntList } from "../../orders/int-list.ts";
import {
  createTrie,
  getEntry,
  getOrAddChild,
  setEntry,
  trieRoot,
  unsetEntry,
} from "../../orders/trie.ts";

/** Reports an access to a cell. `value` is the interned id of the value that was read or written. */
export type AccessListener = (cell: number, access: "read" | "write", value: number) => void;

/** Runs the atomic action whose id is `action`. It updates `cells` in place and returns an integer result. */
type ActionRunner = (action: number, cells: Int32Array, onAccess: AccessListener) => number;

/**
 * Memoizes `run` by the action and the values that it reads, which are its only inputs. Marks in `touched` every cell
 * that a run reads or writes.
 *
 * The cache is a trie of integers, because allocating millions of small objects would cost more than running the
 * actions again.
 */
export function memoizeAction(
  run: ActionRunner,
  touched: boolean[],
): (action: number, cells: Int32Array) => number {
  /**
   * Maps an action and the values read so far to the next cell that is read, or to `~offset` for the outcome stored at
   * that offset.
   */
  const trie = createTrie();
  /** Each outcome is stored as the result, the number of writes, and then the cell and the value of each write. */
  const outcomes = createIntList();
  // Offset 0 stays unused, since ~0 is `unsetEntry`.
  appendInt(outcomes, 0);

  /**
   * For each cell, these hold the offset of the last outcome that touched the cell, and of the last outcome that wrote
   * it.
   */
  const lastTouchedBy = new Int32Array(touched.length);
  const lastWrittenBy = new Int32Array(touched.length);

  function runAndRecord(action: number, cells: Int32Array): number {
    const offset = outcomes.size;
    let node = getOrAddChild(trie, trieRoot, action);
    const writtenCells: number[] = [];
    const result = run(action, cells, (cell, access, value) => {
      if (access === "write" && lastWrittenBy[cell] !== offset) {
        lastWrittenBy[cell] = offset;
        writtenCells.push(cell);
      }
      // Only the first access to a cell branches the trie, since the run's earlier reads determine any later value.
      if (access === "read" && lastTouchedBy[cell] !== offset) {
        setEntry(trie, node, cell);
        node = getOrAddChild(trie, node, value);
      }
      lastTouchedBy[cell] = offset;
      touched[cell] = true;
    });
    setEntry(trie, node, ~offset);
    appendInt(outcomes, result);
    appendInt(outcomes, writtenCells.length);
    for (const cell of writtenCells) {
      appendInt(outcomes, cell);
      appendInt(outcomes, getInt(cells, cell));
    }
    return result;
  }

  return (action, cells) => {
    let node = getOrAddChild(trie, trieRoot, action);
    for (let cell = getEntry(trie, node); cell !== unsetEntry; cell = getEntry(trie, node)) {
      if (cell < 0) return applyOutcome(outcomes.values, ~cell, cells);
      node = getOrAddChild(trie, node, getInt(cells, cell));
    }
    return runAndRecord(action, cells);
  };
}

function applyOutcome(outcomes: Int32Array, offset: number, cells: Int32Array): number {
  const end = offset + 2 + 2 * getInt(outcomes, offset + 1);
  for (let writeOffset = offset + 2; writeOffset < end; writeOffset += 2) {
    cells[getInt(outcomes, writeOffset)] = getInt(outcomes, writeOffset + 1);
  }
  return getInt(outcomes, offset);
}
