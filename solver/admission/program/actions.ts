import type { SourceLocation } from "../../bosatsu/tree/source.ts";
import { type Fn, unit, type Value } from "../../bosatsu/tree/value.ts";
import { asAction, type Cell } from "../../program/actions.ts";

/**
 * The contents of all cells. The state cell, which the specification names, is stored separately because the replay
 * reads it after each step.
 */
export type CellStore = {
  readonly state: Value;
  readonly others: ReadonlyMap<Cell, Value>;
};

type Write = { readonly cell: Cell; readonly location: SourceLocation };

export type ActionResult = { readonly store: CellStore; readonly writes: readonly Write[] };

/** The point to roll back to if a transaction blocks on an `await`. */
type Savepoint = { readonly store: CellStore; readonly writes: number };

/**
 * Runs an IO action from the given cell contents, using `call` to apply its functions. Separate calls share no state.
 * Nothing runs concurrently, so an action that blocks on an `await` can never resume, and ends there.
 */
export function runAction(
  program: Value,
  cell: Cell,
  start: CellStore,
  call: (fn: Fn, argument: Value) => Value,
): ActionResult {
  const pending: (Fn | Savepoint)[] = [];
  const writes: Write[] = [];
  let store = start;
  let current = asAction(program);
  for (;;) {
    let result: Value = unit;
    switch (current.tag) {
      case "bind":
        pending.push(current.next);
        current = current.first;
        continue;
      case "transaction":
        pending.push({ store, writes: writes.length });
        current = current.program;
        continue;
      case "pure":
        result = current.value;
        break;
      case "read":
        result = readCell(current.cell, cell, store);
        break;
      case "await":
        result = readCell(current.cell, cell, store);
        if (call(current.ready, result) !== true) return rollBack({ store, writes }, pending);
        break;
      case "write":
        writes.push({ cell: current.cell, location: current.location });
        store = writeCell(current.cell, cell, store, current.value);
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

function readCell(cell: Cell, stateCell: Cell, { state, others }: CellStore): Value {
  return cell === stateCell ? state : (others.get(cell) ?? cell.initial);
}

function writeCell(
  cell: Cell,
  stateCell: Cell,
  { state, others }: CellStore,
  value: Value,
): CellStore {
  if (cell === stateCell) return { state: value, others };
  return { state, others: new Map(others).set(cell, value) };
}

/** Rolls back the outermost open transaction. */
function rollBack(result: ActionResult, pending: readonly (Fn | Savepoint)[]): ActionResult {
  const savepoint = pending.find((frame) => typeof frame !== "function");
  if (savepoint === undefined) return result;
  return { store: savepoint.store, writes: result.writes.slice(0, savepoint.writes) };
}
