import type { Evaluation } from "../../bosatsu/evaluate/evaluate.ts";
import type { SourceLocation } from "../../bosatsu/tree/source.ts";
import { type Fn, unit, type Value } from "../../bosatsu/tree/value.ts";
import { blocked } from "../../orders/interleavings.ts";
import {
  childOf,
  emptyTrie,
  entryAt,
  root,
  setEntry,
  type Trie,
  unset,
} from "../../orders/trie.ts";
import { type Action, asAction } from "../../program/actions.ts";
import { sourceFault } from "../../program/fault.ts";
import type { SharedCell } from "./cells.ts";
import type { Property } from "./properties.ts";
import { remembered, type Touch } from "./remember.ts";
import { sameValues } from "./same-value.ts";

/**
 * Runs programs one atomic step at a time. A position is the number of a continuation, so two programs with
 * the same steps left stand at one position.
 */
export type Unfolding = {
  /** Returns the position before a program's first step. Faults in the program are reported at `place`. */
  readonly start: (program: Value, place: SourceLocation) => number;
  /**
   * Takes the atomic step at a position: changes `cells`, reports each access to `touch`, and returns the next
   * position, or `blocked` when the program has to wait.
   */
  readonly step: (position: number, cells: Int32Array, touch: Touch) => number;
  /** Returns a memoized `step`, which marks in `touched` the cells that it reads or writes. */
  readonly rememberedStep: (touched: boolean[]) => (position: number, cells: Int32Array) => number;
  /** Evaluates a property, which may only read. */
  readonly ask: (question: Question, cells: Int32Array, touch: Touch) => boolean;
};

/** The position of every program that has come to its end. */
export const ended = 0;

type Question = Pick<Property, "holds" | "name" | "place">;

export function unfold(cells: readonly SharedCell[], evaluation: Evaluation): Unfolding {
  const all: Unfolded = {
    cells,
    numbers: new Map(cells.map(({ cell }, number) => [cell, number])),
    call: evaluation.call,
    stops: [undefined],
    positions: new Map(),
    actions: new Map(),
    results: [],
    resultNumbers: new Map(),
    successors: emptyTrie(),
    same: sameValues(),
  };
  const act = (position: number, state: Int32Array, touch: Touch): number => {
    const { action, place } = stopAt(all, position);
    const result = perform(all, action, { state, touch, place, property: undefined });
    return result === undefined ? blocked : resultNumber(all, result);
  };
  return {
    start: (program, place) => positionBefore(all, asAction(program), undefined, place),
    step: (position, state, touch) => positionAfter(all, position, act(position, state, touch)),
    rememberedStep: (touched) => {
      const recall = remembered(act, touched);
      return (position, state) =>
        positionAfter(all, position, recall(stopAt(all, position).actsAs, state));
    },
    ask: ({ holds, name, place }, state, touch) =>
      perform(all, asAction(holds), { state, touch, place, property: name }) === true,
  };
}

/** The positions found so far. It grows as steps are taken. */
type Unfolded = {
  readonly cells: readonly SharedCell[];
  readonly numbers: ReadonlyMap<SharedCell["cell"], number>;
  readonly call: Evaluation["call"];
  /** By position; `undefined` for `ended`. */
  readonly stops: (Stop | undefined)[];
  /** Positions by the key of their action and continuation, and the first position by that of its action. */
  readonly positions: Map<string, number>;
  readonly actions: Map<string, number>;
  /** The values that actions have returned, by number, and their numbers. */
  readonly results: Value[];
  readonly resultNumbers: Map<Value, number>;
  /** By position and the number of its action's result: the next position. */
  readonly successors: Trie;
  readonly same: (value: Value) => string;
};

/** A continuation: the stack of functions that take an action's result. */
type Rest = { readonly next: Fn; readonly below: Rest } | undefined;

/** A program before an atomic action: an access or a transaction. */
type Stop = {
  readonly action: Action;
  readonly rest: Rest;
  readonly place: SourceLocation;
  /** The first position with an equal action. They share their runs, whatever their continuations. */
  readonly actsAs: number;
};

function stopAt({ stops }: Unfolded, position: number): Stop {
  const stop = stops[position];
  if (stop === undefined) throw new Error(`there is no step at position ${position}`);
  return stop;
}

function resultNumber({ results, resultNumbers }: Unfolded, result: Value): number {
  // A Map takes -0 for 0, but a program can distinguish them.
  if (Object.is(result, -0)) return results.push(result) - 1;
  const known = resultNumbers.get(result);
  if (known !== undefined) return known;
  resultNumbers.set(result, results.length);
  return results.push(result) - 1;
}

/** Returns the position that follows when the action at `position` returns the result of that number. */
function positionAfter(all: Unfolded, position: number, result: number): number {
  if (result === blocked) return blocked;
  const { rest, place } = stopAt(all, position);
  if (rest === undefined) return ended;
  const { successors } = all;
  const node = childOf(successors, childOf(successors, root, position), result);
  if (entryAt(successors, node) === unset) {
    const program = asAction(all.call(rest.next, all.results[result] ?? unit));
    setEntry(successors, node, positionBefore(all, program, rest.below, place));
  }
  return entryAt(successors, node);
}

/** Runs a program's pure code, and returns the position before its next atomic action. */
function positionBefore(
  all: Unfolded,
  program: Action,
  below: Rest,
  place: SourceLocation,
): number {
  let action = program;
  let rest = below;
  while (action.tag === "bind" || action.tag === "pure") {
    if (action.tag === "bind") {
      rest = { next: action.next, below: rest };
      action = action.first;
    } else {
      if (rest === undefined) return ended;
      action = asAction(all.call(rest.next, action.value));
      rest = rest.below;
    }
  }
  return positionOf(all, action, rest, place);
}

/**
 * Finds or adds a position by its action and continuation, so a value that was read and is no longer needed
 * does not count. Equivalent programs may get different positions, which costs states but is sound.
 */
function positionOf(all: Unfolded, action: Action, rest: Rest, place: SourceLocation): number {
  const fresh = all.stops.length;
  const actionKey = partsOf(all, action)?.join(", ") ?? `unshared ${fresh}`;
  const actsAs = all.actions.get(actionKey) ?? fresh;
  let key = String(actsAs);
  for (let left = rest; left !== undefined; left = left.below) key += `, ${all.same(left.next)}`;
  const known = all.positions.get(key);
  if (known !== undefined) return known;
  all.actions.set(actionKey, actsAs);
  all.positions.set(key, fresh);
  all.stops.push({ action, rest, place, actsAs });
  return fresh;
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

type Surroundings = {
  readonly state: Int32Array;
  readonly touch: Touch;
  readonly place: SourceLocation;
  /** The name of the property that is evaluated, which may only read. */
  readonly property: string | undefined;
};

/** Runs a whole program atomically, and returns its result, or `undefined` when it has to wait. */
function perform(all: Unfolded, program: Action, surroundings: Surroundings): Value | undefined {
  let action = program;
  let rest: Rest;
  for (;;) {
    if (action.tag === "bind") {
      rest = { next: action.next, below: rest };
      action = action.first;
    } else if (action.tag === "transaction") {
      action = action.program;
    } else {
      const result = resultOf(all, action, surroundings);
      if (result === undefined || rest === undefined) return result;
      action = asAction(all.call(rest.next, result));
      rest = rest.below;
    }
  }
}

/** Runs an action that has no parts. Throws a `FaultError` when a property writes or waits. */
function resultOf(
  all: Unfolded,
  action: Exclude<Action, { readonly tag: "bind" | "transaction" }>,
  { state, touch, place, property }: Surroundings,
): Value | undefined {
  if (action.tag === "pure") return action.value;
  if (property !== undefined && action.tag !== "read") {
    const found = action.tag === "await" ? "an await" : "a write";
    throw sourceFault(
      place,
      `The property "${property}" must be read-only, but it contains ${found}.`,
    );
  }
  const number = numberOf(all, action.cell, place);
  const cell = all.cells[number];
  if (cell === undefined) throw new Error(`there is no cell ${number}`);
  if (action.tag === "write") {
    const value = cell.numberOf(action.value);
    touch(number, "write", value);
    state[number] = value;
    return unit;
  }
  const value = state[number] ?? 0;
  touch(number, "read", value);
  const held = cell.valueOf(value);
  return action.tag === "await" && all.call(action.ready, held) !== true ? undefined : held;
}

function numberOf({ numbers }: Unfolded, cell: SharedCell["cell"], place: SourceLocation): number {
  const number = numbers.get(cell);
  if (number !== undefined) return number;
  throw sourceFault(
    place,
    `The cell "${cell.name}" is not a top-level value, so operations cannot share it.`,
    "Define the cell at the top level of a package.",
  );
}
