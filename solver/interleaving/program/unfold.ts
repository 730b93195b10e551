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
 * Programs as numbered positions. A program is a value, and what it does next depends on what it has
 * read so far and on nothing else; so two that go on in the same way stand at one position.
 */
export type Unfolding = {
  /** The position before the first step of a program. `place` is where a fault in it points. */
  readonly start: (program: Value, place: Place) => number;
  /**
   * Takes the one atomic step at a position: changes `cells`, tells `touch` what it reads and writes,
   * and gives the position after; `blocked` when it has to wait for another program.
   */
  readonly step: (position: number, cells: Int32Array, touch: Touch) => number;
  /** Reads with a program that only reads. */
  readonly ask: (question: Question, cells: Int32Array, touch: Touch) => Value;
};

export type Touch = (cell: number, how: "read" | "write", value: number) => void;

/** The position of every program that has come to its end. */
export const ended = 0;

/** A program that is run in one piece and answers. */
type Question = Pick<Property, "holds" | "name" | "place">;

/** What is left to do after an action: functions that take its result, and ends of transactions. */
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

/** What has been unfolded so far. Grows while steps are taken. */
type Unfolded = {
  readonly cells: readonly SharedCell[];
  readonly numbers: ReadonlyMap<SharedCell["cell"], number>;
  readonly call: (fn: Fn, argument: Value) => Value;
  /** By position: what is done there. The end has nothing to do. */
  readonly stops: (Stop | undefined)[];
  /** Positions by what is done there and what is left to do. */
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

/** Runs what touches no cell, up to what does. */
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

/** The position at which a program stands between two steps. */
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
 * Equal for programs that go on in the same way, whatever they have read before: the same access, and
 * after it functions that are the same. What is read and no longer needed tells no two apart. Other
 * programs may go on in the same way too and are told apart, which costs states and is no mistake.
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

/** Takes one atomic step, which a transaction makes as long as itself. `undefined` when it has to wait. */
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

/** Throws a `FaultError` when the program does other than read. */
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

/** Reads or writes, and runs on up to the next access. `undefined` when it has to wait. */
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
