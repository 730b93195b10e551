import type { Data, Value } from "../tree/value.ts";
import type { Code, Comparison, Condition, Frame, Matcher, MatchSearch, Operand } from "./code.ts";
import { asData } from "./data.ts";
import {
  evaluateComparison,
  evaluateCondition,
  readOperand,
  runOperand,
  slotOperand,
  toCondition,
  toOperand,
} from "./operand.ts";

/** The executable nodes from which `decision.ts` builds the decision tree of a match. */

/** A field, counted from 1, and the slot that it goes to. */
export type Load = { readonly at: number; readonly slot: number };

export type Move = { readonly from: number; readonly to: number };

/** The fields to load and the node to continue with, when a value has a given constructor. */
export type Case = { readonly loads: readonly Load[]; readonly next: Operand };

/** The value that a node branches on (`on`), and the slot to store it in if later code needs it (`keep`). */
export type MatchSubject = {
  readonly on: Operand;
  readonly keep?: number | undefined;
  /** Tested directly when the Bool itself is not needed. */
  readonly condition?: Condition | undefined;
};

export type BranchEnding = {
  readonly moves: readonly Move[];
  readonly guard: Code | undefined;
  readonly body: Code;
};

export function leafNode({ moves, guard, body }: BranchEnding, otherwise: Operand): Operand {
  const last = toOperand(body);
  const next = guard === undefined ? last : guardNode(guard, last, otherwise);
  if (moves.length === 0) return next;
  return runOperand((frame, captured) => {
    move(moves, frame);
    return readOperand(next, frame, captured);
  });
}

function guardNode(guard: Code, then: Operand, otherwise: Operand): Operand {
  const test = toCondition(guard);
  return runOperand((frame, captured) =>
    evaluateCondition(test, frame, captured)
      ? readOperand(then, frame, captured)
      : readOperand(otherwise, frame, captured),
  );
}

function move(moves: readonly Move[], frame: Frame): void {
  for (const { from, to } of moves) frame[to] = frame[from];
}

/**
 * A pattern that can match the value in `slot` in several ways, each of which is offered to the guard.
 */
export type SearchPattern = { readonly slot: number; readonly next: MatchSearch };

export function searchNode(
  { slot, next }: SearchPattern,
  { guard, body }: BranchEnding,
  otherwise: Operand,
): Operand {
  if (guard === undefined) throw new Error("a search without a guard");
  const test = toCondition(guard);
  const then = toOperand(body);
  const on = slotOperand(slot);
  return runOperand((frame, captured) => {
    const value = readOperand(on, frame, captured);
    let position = next(value, frame, undefined);
    while (position !== undefined) {
      if (evaluateCondition(test, frame, captured)) return readOperand(then, frame, captured);
      position = next(value, frame, position);
    }
    return readOperand(otherwise, frame, captured);
  });
}

export function testNode(
  slot: number,
  match: Matcher,
  { then, otherwise }: { readonly then: Operand; readonly otherwise: Operand },
): Operand {
  const on = slotOperand(slot);
  return runOperand((frame, captured) =>
    match(readOperand(on, frame, captured), frame)
      ? readOperand(then, frame, captured)
      : readOperand(otherwise, frame, captured),
  );
}

/** Tries subtrees in order until one returns something other than `pending`. */
export function firstResultNode(
  createSubtrees: (pending: Operand) => readonly Operand[],
  fail: Operand,
): Operand {
  const pending: Value = { opaque: "no branch yet" };
  const subtrees = createSubtrees(runOperand(() => pending));
  return runOperand((frame, captured) => {
    for (const subtree of subtrees) {
      const result = readOperand(subtree, frame, captured);
      if (result !== pending) return result;
    }
    return readOperand(fail, frame, captured);
  });
}

export function booleanNode(subject: MatchSubject, whenTrue: Operand, whenFalse: Operand): Operand {
  const { on, keep, condition } = subject;
  if (condition !== undefined) {
    return runOperand((frame, captured) =>
      evaluateCondition(condition, frame, captured)
        ? readOperand(whenTrue, frame, captured)
        : readOperand(whenFalse, frame, captured),
    );
  }
  return runOperand((frame, captured) => {
    const value = readOperand(on, frame, captured);
    if (keep !== undefined) frame[keep] = value;
    return value === true
      ? readOperand(whenTrue, frame, captured)
      : readOperand(whenFalse, frame, captured);
  });
}

export function literalNode(
  { on, keep }: MatchSubject,
  table: ReadonlyMap<Value, Operand>,
  other: Operand,
): Operand {
  const [only] = table;
  if (only !== undefined && table.size === 1) {
    const [literal, next] = only;
    return runOperand((frame, captured) => {
      const value = readOperand(on, frame, captured);
      if (keep !== undefined) frame[keep] = value;
      return value === literal
        ? readOperand(next, frame, captured)
        : readOperand(other, frame, captured);
    });
  }
  return runOperand((frame, captured) => {
    const value = readOperand(on, frame, captured);
    if (keep !== undefined) frame[keep] = value;
    return readOperand(table.get(value) ?? other, frame, captured);
  });
}

export function tagNode(subject: MatchSubject, table: readonly Case[]): Operand {
  const [first, second] = table;
  if (first === undefined) throw new Error("a type without constructors has no values");
  if (second === undefined) return singleCaseNode(subject, first);
  return table.length === 2 ? twoCaseNode(subject, first, second) : tableNode(subject, table);
}

function singleCaseNode({ on, keep }: MatchSubject, { loads, next }: Case): Operand {
  return runOperand((frame, captured) => {
    const value = readOperand(on, frame, captured);
    if (keep !== undefined) frame[keep] = value;
    load(loads, asData(value), frame);
    return readOperand(next, frame, captured);
  });
}

function twoCaseNode({ on, keep }: MatchSubject, first: Case, second: Case): Operand {
  return runOperand((frame, captured) => {
    const value = readOperand(on, frame, captured);
    if (keep !== undefined) frame[keep] = value;
    const data = asData(value);
    if (data[0] === 0) {
      load(first.loads, data, frame);
      return readOperand(first.next, frame, captured);
    }
    load(second.loads, data, frame);
    return readOperand(second.next, frame, captured);
  });
}

function tableNode({ on, keep }: MatchSubject, table: readonly Case[]): Operand {
  return runOperand((frame, captured) => {
    const value = readOperand(on, frame, captured);
    if (keep !== undefined) frame[keep] = value;
    const data = asData(value);
    const matchedCase = table[data[0]];
    if (matchedCase === undefined) throw new Error(`no constructor ${data[0]}`);
    load(matchedCase.loads, data, frame);
    return readOperand(matchedCase.next, frame, captured);
  });
}

function load(loads: readonly Load[], data: Data, frame: Frame): void {
  for (let index = 0; index < loads.length; index += 1) {
    const each = loads[index];
    if (each !== undefined) frame[each.slot] = data[each.at];
  }
}

export type OrderBranches = {
  readonly onLess: Operand;
  readonly onEqual: Operand;
  readonly onGreater: Operand;
};

export function orderNode(
  comparison: Comparison,
  { onLess, onEqual, onGreater }: OrderBranches,
): Operand {
  return runOperand((frame, captured) => {
    const order = evaluateComparison(comparison, frame, captured);
    if (order < 0) return readOperand(onLess, frame, captured);
    return order > 0
      ? readOperand(onGreater, frame, captured)
      : readOperand(onEqual, frame, captured);
  });
}

/** Puts values into their slots before the tree looks at them. */
export function fillNode(
  fills: readonly { readonly slot: number; readonly operand: Operand }[],
  next: Operand,
): Operand {
  const [first] = fills;
  if (first === undefined) return next;
  if (fills.length === 1) {
    return runOperand((frame, captured) => {
      frame[first.slot] = readOperand(first.operand, frame, captured);
      return readOperand(next, frame, captured);
    });
  }
  return runOperand((frame, captured) => {
    for (const { slot, operand } of fills) frame[slot] = readOperand(operand, frame, captured);
    return readOperand(next, frame, captured);
  });
}
