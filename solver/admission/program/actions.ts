import type { SourceLocation } from "../../bosatsu/tree/source.ts";
import { type Fn, unit, type Value } from "../../bosatsu/tree/value.ts";
import { asAction, type Cell } from "../../program/actions.ts";

/**
 * The contents of all cells, which are a Bosatsu program's mutable variables. The state cell, which holds the
 * balances, is stored separately because it is read after every operation.
 */
export type CellStore = {
  readonly state: Value;
  readonly otherCells: ReadonlyMap<Cell, Value>;
};

type Write = { readonly cell: Cell; readonly location: SourceLocation };

export type ActionResult = { readonly store: CellStore; readonly writes: readonly Write[] };

/** The point to roll back to if a transaction blocks on an `await`. */
type Savepoint = { readonly store: CellStore; readonly writeCount: number };

/**
 * Runs an IO action from the given cell contents, using `call` to apply its functions. Separate calls share no state.
 * Nothing runs concurrently, so an action that blocks on an `await` can never resume, and ends there.
 */
export function runAction(
  action: Value,
  stateCell: Cell,
  initialStore: CellStore,
  call: (fn: Fn, argument: Value) => Value,
): ActionResult {
  const pending: (Fn | Savepoint)[] = [];
  const writes: Write[] = [];
  let store = initialStore;
  let current = asAction(action);
  for (;;) {
    let result: Value = unit;
    switch (current.tag) {
      case "bind":
        pending.push(current.next);
        current = current.first;
        continue;
      case "transaction":
        pending.push({ store, writeCount: writes.length });
        current = current.program;
        continue;
      case "pure":
        result = current.value;
        break;
      case "read":
        result = readCell(current.cell, stateCell, store);
        break;
      case "await":
        result = readCell(current.cell, stateCell, store);
        if (call(current.ready, result) !== true) return rollBack({ store, writes }, pending);
        break;
      case "write":
        writes.push({ cell: current.cell, location: current.location });
        store = writeCell(current.cell, stateCell, store, current.value);
        break;
    }
    const next = popContinuation(pending);
    if (next === undefined) return { store, writes };
    current = asAction(call(next, result));
  }
}

/** Pops the next continuation, dropping the savepoints of finished transactions. */
function popContinuation(pending: (Fn | Savepoint)[]): Fn | undefined {
  for (let frame = pending.pop(); frame !== undefined; frame = pending.pop()) {
    if (typeof frame === "function") return frame;
  }
  return undefined;
}

function readCell(cell: Cell, stateCell: Cell, { state, otherCells }: CellStore): Value {
  return cell === stateCell ? state : (otherCells.get(cell) ?? cell.initial);
}

function writeCell(
  cell: Cell,
  stateCell: Cell,
  { state, otherCells }: CellStore,
  value: Value,
): CellStore {
  if (cell === stateCell) return { state: value, otherCells };
  return { state, otherCells: new Map(otherCells).set(cell, value) };
}

/** Rolls back the outermost open transaction. */
function rollBack(result: ActionResult, pending: readonly (Fn | Savepoint)[]): ActionResult {
  const savepoint = pending.find((frame) => typeof frame !== "function");
  if (savepoint === undefined) return result;
  return { store: savepoint.store, writes: result.writes.slice(0, savepoint.writeCount) };
}
