import type { Evaluation } from "../../bosatsu/evaluate/evaluate.ts";
import type { Place } from "../../bosatsu/tree/source.ts";
import { type Fn, unit, type Value } from "../../bosatsu/tree/value.ts";
import { blocked } from "../../orders/interleavings.ts";
import { type Action, asAction } from "../../program/actions.ts";
import { sourceFault } from "../../program/fault.ts";
import type { SharedCell } from "./cells.ts";
import type { Property } from "./properties.ts";
import { sameValues } from "./same-value.ts";

/**
 * Runs programs one atomic step at a time. A position is the number of a continuation, so two programs with
 * the same steps left stand at one position.
 */
export type Unfolding = {
  /** Returns the position before a program's first step. Faults in the program are reported at `place`. */
  readonly start: (program: Value, place: Place) => number;
  /**
   * Takes the atomic step at a position: changes `cells`, reports each access to `touch`, and returns the next
   * position, or `blocked` when the program has to wait.
   */
  readonly step: (position: number, cells: Int32Array, touch: Touch) => number;
  /** Evaluates a property, which may only read. */
  readonly ask: (question: Question, cells: Int32Array, touch: Touch) => Value;
};

export type Touch = (cell: number, how: "read" | "write", value: number) => void;

/** The position of every program that has come to its end. */
export const ended = 0;

type Question = Pick<Property, "holds" | "name" | "place">;

/** The continuation of an action: a stack of functions that take its result, and of pending commits. */
type Rest = { readonly next: Fn | "commit"; readonly below: Rest } | undefined;

/** Where a program stands: before an access, at the end of a transaction, or at its own end. */
type Settled =
  | {
      readonly tag: "access";
      readonly action: Exclude<Action, { readonly tag: "pure" | "bind" }>;
      readonly rest: Rest;
    }
  | { readonly tag: "commit"; readonly value: Value; readonly rest: Rest }
  | { readonly tag: "end"; readonly value: Value };

export function unfold(cells: readonly SharedCell[], evaluation: Evaluation): Unfolding {
  const all: Unfolded = {
    cells,
    numbers: new Map(cells.map(({ cell }, number) => [cell, number])),
    call: (fn, argument) => evaluation.call(fn, argument),
    stops: [undefined],
    positions: new Map(),
    same: sameValues(),
  };
  return {
    start: (program, place) => positionAt(all, settle(all, asAction(program), undefined), place),
    step: (position, state, touch) => {
      const stop = all.stops[position];
      if (stop === undefined) throw new Error(`there is no step at position ${position}`);
      const after = stepped(all, stop, state, touch);
      return after === undefined ? blocked : positionAt(all, after, stop.place);
    },
    ask: (question, state, touch) => answered(all, question, state, touch),
  };
}

/** The positions found so far. It grows as steps are taken. */
type Unfolded = {
  readonly cells: readonly SharedCell[];
  readonly numbers: ReadonlyMap<SharedCell["cell"], number>;
  readonly call: (fn: Fn, argument: Value) => Value;
  /** By position: the next access; `undefined` for `ended`. */
  readonly stops: (Stop | undefined)[];
  /** Positions by their `keyOf`. */
  readonly positions: Map<string, number>;
  readonly same: (value: Value) => string;
};

type Access = Extract<Settled, { readonly tag: "access" }>;

type Stop = { readonly settled: Access; readonly place: Place };

function cellAt({ cells }: Unfolded, number: number): SharedCell {
  const cell = cells[number];
  if (cell === undefined) throw new Error(`there is no cell ${number}`);
  return cell;
}

/** Runs pure code up to the next access, commit or end. */
function settle({ call }: Unfolded, action: Action, below: Rest): Settled {
  let current = action;
  let rest = below;
  for (;;) {
    switch (current.tag) {
      case "bind":
        rest = { next: current.next, below: rest };
        current = current.first;
        break;
      case "pure":
        if (rest === undefined) return { tag: "end", value: current.value };
        if (rest.next === "commit")
          return { tag: "commit", value: current.value, rest: rest.below };
        current = asAction(call(rest.next, current.value));
        rest = rest.below;
        break;
      default:
        return { tag: "access", action: current, rest };
    }
  }
}

function resume(all: Unfolded, value: Value, rest: Rest): Settled {
  return settle(all, { opaque: "IO", tag: "pure", value }, rest);
}

/** Returns the position of a program between two steps, and adds it if it is new. */
function positionAt(all: Unfolded, settled: Settled, place: Place): number {
  if (settled.tag === "end") return ended;
  if (settled.tag === "commit") throw new Error("a transaction ends that nobody began");
  const key = keyOf(all, settled);
  const known = key === undefined ? undefined : all.positions.get(key);
  if (known !== undefined) return known;
  all.stops.push({ settled, place });
  const position = all.stops.length - 1;
  if (key !== undefined) all.positions.set(key, position);
  return position;
}

/**
 * Returns a key made of the next access and the continuation, so a value that was read and is no longer needed
 * does not count. Equivalent programs may get different keys, which costs states but is sound.
 */
function keyOf(all: Unfolded, { action, rest }: Access): string | undefined {
  const parts = partsOf(all, action);
  if (parts === undefined) return undefined;
  for (let left = rest; left !== undefined; left = left.below) {
    if (left.next === "commit") return undefined;
    parts.push(all.same(left.next));
  }
  return parts.join(", ");
}

/** Returns texts that are equal for equal actions; none for an action on a cell that nobody shares. */
function partsOf(all: Unfolded, action: Action): string[] | undefined {
  const parts: string[] = [];
  let inner = action;
  // A loop, since a program may enclose its first access as deeply as it likes.
  while (inner.tag === "bind" || inner.tag === "transaction") {
    parts.push(inner.tag);
    if (inner.tag === "bind") parts.push(all.same(inner.next));
    inner = inner.tag === "bind" ? inner.first : inner.program;
  }
  if (inner.tag === "pure") return [...parts, inner.tag, all.same(inner.value)];
  const cell = all.numbers.get(inner.cell);
  if (cell === undefined) return undefined;
  parts.push(inner.tag, String(cell));
  if (inner.tag === "write") parts.push(String(all.cells[cell]?.numberOf(inner.value)));
  if (inner.tag === "await") parts.push(all.same(inner.ready));
  return parts;
}

/** Runs one access or one whole transaction. Returns `undefined` when it has to wait. */
function stepped(
  all: Unfolded,
  { settled, place }: Stop,
  state: Int32Array,
  touch: Touch,
): Settled | undefined {
  let transactions = 0;
  let current: Settled | undefined = settled;
  do {
    if (current.tag === "end") throw new Error("a transaction does not come to its end");
    if (current.tag === "commit") {
      transactions -= 1;
      current = resume(all, current.value, current.rest);
    } else if (current.action.tag === "transaction") {
      transactions += 1;
      current = opened(all, current.action, current.rest);
    } else {
      current = accessed(all, current, { state, touch, place });
    }
  } while (transactions > 0 && current !== undefined);
  return current;
}

/** Evaluates a property. Throws a `FaultError` when it writes or waits. */
function answered(
  all: Unfolded,
  { holds, name, place }: Question,
  state: Int32Array,
  touch: Touch,
): Value {
  let current: Settled | undefined = settle(all, asAction(holds), undefined);
  while (current !== undefined && current.tag !== "end") {
    if (current.tag === "commit") {
      current = resume(all, current.value, current.rest);
    } else if (current.action.tag === "transaction") {
      current = opened(all, current.action, current.rest);
    } else if (current.action.tag === "read") {
      current = accessed(all, current, { state, touch, place });
    } else {
      const found = current.action.tag === "await" ? "an await" : "a write";
      throw sourceFault(place, `The property "${name}" does not only read: it has ${found}.`);
    }
  }
  if (current === undefined) throw new Error(`the property "${name}" waits`);
  return current.value;
}

type Transaction = Extract<Action, { readonly tag: "transaction" }>;

function opened(all: Unfolded, { program }: Transaction, rest: Rest): Settled {
  return settle(all, program, { next: "commit", below: rest });
}

type Surroundings = {
  readonly state: Int32Array;
  readonly touch: Touch;
  readonly place: Place;
};

/** Reads or writes, then runs up to the next access. Returns `undefined` when it has to wait. */
function accessed(
  all: Unfolded,
  { action, rest }: Access,
  { state, touch, place }: Surroundings,
): Settled | undefined {
  if (action.tag === "transaction") throw new Error("a transaction is no access");
  const cell = numberOf(all, action.cell, place);
  if (action.tag === "write") {
    const value = cellAt(all, cell).numberOf(action.value);
    touch(cell, "write", value);
    state[cell] = value;
    return resume(all, unit, rest);
  }
  const value = state[cell] ?? 0;
  touch(cell, "read", value);
  const held = cellAt(all, cell).valueOf(value);
  if (action.tag === "await" && all.call(action.ready, held) !== true) return undefined;
  return resume(all, held, rest);
}

function numberOf({ numbers }: Unfolded, cell: SharedCell["cell"], place: Place): number {
  const number = numbers.get(cell);
  if (number !== undefined) return number;
  throw sourceFault(
    place,
    `This uses a cell "${cell.name}" that is no top-level value, so nobody else can share it.`,
    "Define the cell at the top level of a package.",
  );
}
