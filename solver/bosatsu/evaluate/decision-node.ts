import type { Data, Value } from "../tree/value.ts";
import type { Code, Comparison, Condition, Frame, Matcher, MatchSearch, Operand } from "./code.ts";
import { asData } from "./data.ts";
import {
  createRunOperand,
  createSlotOperand,
  evaluateComparison,
  evaluateCondition,
  readOperand,
  toCondition,
  toOperand,
} from "./operand.ts";

/** The executable nodes from which `decision.ts` builds the decision tree of a match. */

/** Copies the field at the 1-based `fieldIndex` of a data value into `slot`. */
export type FieldLoad = { readonly fieldIndex: number; readonly slot: number };

export type SlotMove = { readonly from: number; readonly to: number };

/** The fields to load and the node to continue with, when a value has a given constructor. */
export type ConstructorCase = { readonly loads: readonly FieldLoad[]; readonly next: Operand };

/** The value that a node branches on (`operand`), and the slot to store it in if later code needs it (`storeSlot`). */
export type MatchSubject = {
  readonly operand: Operand;
  readonly storeSlot?: number | undefined;
  /** If present, this condition is evaluated directly, because the Bool value itself is not needed. */
  readonly condition?: Condition | undefined;
};

/** What happens once a branch's pattern has matched: its names are bound, its guard is tested and its body runs. */
export type BranchAction = {
  readonly moves: readonly SlotMove[];
  readonly guard: Code | undefined;
  readonly body: Code;
};

export function createLeafNode({ moves, guard, body }: BranchAction, otherwise: Operand): Operand {
  const last = toOperand(body);
  const next = guard === undefined ? last : createGuardNode(guard, last, otherwise);
  if (moves.length === 0) return next;
  return createRunOperand((frame, captured) => {
    applyMoves(moves, frame);
    return readOperand(next, frame, captured);
  });
}

function createGuardNode(guard: Code, then: Operand, otherwise: Operand): Operand {
  const test = toCondition(guard);
  return createRunOperand((frame, captured) =>
    evaluateCondition(test, frame, captured)
      ? readOperand(then, frame, captured)
      : readOperand(otherwise, frame, captured),
  );
}

function applyMoves(moves: readonly SlotMove[], frame: Frame): void {
  for (const { from, to } of moves) frame[to] = frame[from];
}

/**
 * A pattern that can match the value in `slot` in several ways, each of which is offered to the guard.
 */
export type SearchPattern = { readonly slot: number; readonly next: MatchSearch };

export function createSearchNode(
  { slot, next }: SearchPattern,
  { guard, body }: BranchAction,
  otherwise: Operand,
): Operand {
  if (guard === undefined) throw new Error("a search without a guard");
  const test = toCondition(guard);
  const then = toOperand(body);
  const valueOperand = createSlotOperand(slot);
  return createRunOperand((frame, captured) => {
    const value = readOperand(valueOperand, frame, captured);
    let position = next(value, frame, undefined);
    while (position !== undefined) {
      if (evaluateCondition(test, frame, captured)) return readOperand(then, frame, captured);
      position = next(value, frame, position);
    }
    return readOperand(otherwise, frame, captured);
  });
}

export function createTestNode(
  slot: number,
  match: Matcher,
  { then, otherwise }: { readonly then: Operand; readonly otherwise: Operand },
): Operand {
  const valueOperand = createSlotOperand(slot);
  return createRunOperand((frame, captured) =>
    match(readOperand(valueOperand, frame, captured), frame)
      ? readOperand(then, frame, captured)
      : readOperand(otherwise, frame, captured),
  );
}

/** Returns a node that tries the subtrees in order, until one returns something other than the `noMatch` sentinel. */
export function createFirstResultNode(
  createSubtrees: (noMatch: Operand) => readonly Operand[],
  fail: Operand,
): Operand {
  const noMatch: Value = { opaque: "no branch yet" };
  const subtrees = createSubtrees(createRunOperand(() => noMatch));
  return createRunOperand((frame, captured) => {
    for (const subtree of subtrees) {
      const result = readOperand(subtree, frame, captured);
      if (result !== noMatch) return result;
    }
    return readOperand(fail, frame, captured);
  });
}

export function createBooleanNode(
  subject: MatchSubject,
  whenTrue: Operand,
  whenFalse: Operand,
): Operand {
  const { operand: valueOperand, storeSlot, condition } = subject;
  if (condition !== undefined) {
    return createRunOperand((frame, captured) =>
      evaluateCondition(condition, frame, captured)
        ? readOperand(whenTrue, frame, captured)
        : readOperand(whenFalse, frame, captured),
    );
  }
  return createRunOperand((frame, captured) => {
    const value = readOperand(valueOperand, frame, captured);
    if (storeSlot !== undefined) frame[storeSlot] = value;
    return value === true
      ? readOperand(whenTrue, frame, captured)
      : readOperand(whenFalse, frame, captured);
  });
}

export function createLiteralNode(
  { operand: valueOperand, storeSlot }: MatchSubject,
  table: ReadonlyMap<Value, Operand>,
  defaultNode: Operand,
): Operand {
  const [only] = table;
  if (only !== undefined && table.size === 1) {
    const [literal, next] = only;
    return createRunOperand((frame, captured) => {
      const value = readOperand(valueOperand, frame, captured);
      if (storeSlot !== undefined) frame[storeSlot] = value;
      return value === literal
        ? readOperand(next, frame, captured)
        : readOperand(defaultNode, frame, captured);
    });
  }
  return createRunOperand((frame, captured) => {
    const value = readOperand(valueOperand, frame, captured);
    if (storeSlot !== undefined) frame[storeSlot] = value;
    return readOperand(table.get(value) ?? defaultNode, frame, captured);
  });
}

export function createConstructorNode(
  subject: MatchSubject,
  table: readonly ConstructorCase[],
): Operand {
  const [first, second] = table;
  if (first === undefined) throw new Error("a type without constructors has no values");
  if (second === undefined) return createSingleCaseNode(subject, first);
  return table.length === 2
    ? createTwoCaseNode(subject, first, second)
    : createTableNode(subject, table);
}

function createSingleCaseNode(
  { operand: valueOperand, storeSlot }: MatchSubject,
  { loads, next }: ConstructorCase,
): Operand {
  return createRunOperand((frame, captured) => {
    const value = readOperand(valueOperand, frame, captured);
    if (storeSlot !== undefined) frame[storeSlot] = value;
    loadFields(loads, asData(value), frame);
    return readOperand(next, frame, captured);
  });
}

function createTwoCaseNode(
  { operand: valueOperand, storeSlot }: MatchSubject,
  first: ConstructorCase,
  second: ConstructorCase,
): Operand {
  return createRunOperand((frame, captured) => {
    const value = readOperand(valueOperand, frame, captured);
    if (storeSlot !== undefined) frame[storeSlot] = value;
    const data = asData(value);
    if (data[0] === 0) {
      loadFields(first.loads, data, frame);
      return readOperand(first.next, frame, captured);
    }
    loadFields(second.loads, data, frame);
    return readOperand(second.next, frame, captured);
  });
}

function createTableNode(
  { operand: valueOperand, storeSlot }: MatchSubject,
  table: readonly ConstructorCase[],
): Operand {
  return createRunOperand((frame, captured) => {
    const value = readOperand(valueOperand, frame, captured);
    if (storeSlot !== undefined) frame[storeSlot] = value;
    const data = asData(value);
    const matchedCase = table[data[0]];
    if (matchedCase === undefined) throw new Error(`no constructor ${data[0]}`);
    loadFields(matchedCase.loads, data, frame);
    return readOperand(matchedCase.next, frame, captured);
  });
}

function loadFields(loads: readonly FieldLoad[], data: Data, frame: Frame): void {
  for (let index = 0; index < loads.length; index += 1) {
    const each = loads[index];
    if (each !== undefined) frame[each.slot] = data[each.fieldIndex];
  }
}

export type ComparisonBranches = {
  readonly onLess: Operand;
  readonly onEqual: Operand;
  readonly onGreater: Operand;
};

export function createComparisonNode(
  comparison: Comparison,
  { onLess, onEqual, onGreater }: ComparisonBranches,
): Operand {
  return createRunOperand((frame, captured) => {
    const order = evaluateComparison(comparison, frame, captured);
    if (order < 0) return readOperand(onLess, frame, captured);
    return order > 0
      ? readOperand(onGreater, frame, captured)
      : readOperand(onEqual, frame, captured);
  });
}

/** Returns a node that evaluates operands into their slots, and then continues with `next`. */
export function createFillNode(
  fills: readonly { readonly slot: number; readonly operand: Operand }[],
  next: Operand,
): Operand {
  const [first] = fills;
  if (first === undefined) return next;
  if (fills.length === 1) {
    return createRunOperand((frame, captured) => {
      frame[first.slot] = readOperand(first.operand, frame, captured);
      return readOperand(next, frame, captured);
    });
  }
  return createRunOperand((frame, captured) => {
    for (const { slot, operand } of fills) frame[slot] = readOperand(operand, frame, captured);
    return readOperand(next, frame, captured);
  });
}
