import type { LocalId } from "../tree/core.ts";
import {
  type Capture,
  type Code,
  createCapturedCode,
  createSlotCode,
  type Lambda,
} from "./code.ts";
import { getLeaf } from "./operand.ts";

/** The storage of each variable in the function that is being translated. */
export type FunctionScope = {
  /** The scope of the enclosing function. */
  readonly parent: FunctionScope | undefined;
  readonly lambda: Lambda;
  slots: Map<LocalId, number>;
  /** Variables bound to a constant, which are parameters of inlined functions. */
  constants: Map<LocalId, Code>;
  /** The function's own name when it is a local def that calls itself. */
  self: LocalId | undefined;
  readonly captured: Map<LocalId, number>;
  /** The next free slot. Slots of a branch or block are free again after it. */
  nextFreeSlot: number;
  /** One past the highest slot used since the current match branch or call began. */
  highWaterMark: number;
};

export function createFunctionScope(
  parent: FunctionScope | undefined,
  arity: number,
  self?: LocalId,
): FunctionScope {
  const lambda: Lambda = {
    arity,
    frameSize: arity,
    captures: [],
    prologue: [],
    hasSelfTailCall: false,
    body: untranslated,
    enter: untranslated.run,
    step: undefined,
  };
  return {
    parent,
    lambda,
    slots: new Map(),
    constants: new Map(),
    self,
    captured: new Map(),
    nextFreeSlot: 0,
    highWaterMark: 0,
  };
}

const untranslated: Code = {
  tag: "simple",
  run: () => {
    throw new Error("a function was called before it was translated");
  },
};

/** Allocates a variable's slot. Alternatives of a pattern share their variables. */
export function bindLocal(scope: FunctionScope, id: LocalId): number {
  const existing = scope.slots.get(id);
  if (existing !== undefined) return existing;
  const slot = scope.nextFreeSlot;
  scope.nextFreeSlot += 1;
  reserveSlots(scope, scope.nextFreeSlot);
  scope.slots.set(id, slot);
  return slot;
}

/** Makes a variable an alias, if the code only reads a slot or a constant. Returns whether it did. */
export function tryBindAlias(scope: FunctionScope, id: LocalId, code: Code): boolean {
  const leaf = getLeaf(code);
  if (leaf?.from === "slot") scope.slots.set(id, leaf.index);
  else if (leaf?.from === "constant") scope.constants.set(id, code);
  else return false;
  return true;
}

/**
 * Hides the current variables while an inlined body is translated, since its ids may collide with them.
 * Returns a function that restores them.
 */
export function enterInlined(scope: FunctionScope): () => void {
  const { slots, constants, self, nextFreeSlot } = scope;
  scope.slots = new Map();
  scope.constants = new Map();
  scope.self = undefined;
  return () => Object.assign(scope, { slots, constants, self, nextFreeSlot });
}

function reserveSlots(scope: FunctionScope, end: number): void {
  scope.highWaterMark = Math.max(scope.highWaterMark, end);
  scope.lambda.frameSize = Math.max(scope.lambda.frameSize, end);
}

/** Returns an allocator of slots from `start` on. */
export function createSlotAllocator(scope: FunctionScope, start: number): () => number {
  let next = start;
  return () => {
    const slot = next;
    next += 1;
    reserveSlots(scope, next);
    return slot;
  };
}

export function createLocalCode(scope: FunctionScope, id: LocalId): Code {
  const slot = scope.slots.get(id);
  if (slot !== undefined) return createSlotCode(slot);
  return findConstant(scope, id) ?? createCapturedCode(captureLocal(scope, id));
}

/**
 * Returns the constant that a variable is bound to in this scope or an enclosing one. Such a variable does not need to
 * be captured.
 */
function findConstant(scope: FunctionScope, id: LocalId): Code | undefined {
  for (
    let current: FunctionScope | undefined = scope;
    current !== undefined;
    current = current.parent
  ) {
    if (current.slots.has(id) || current.self === id) return undefined;
    const constant = current.constants.get(id);
    if (constant !== undefined) return constant;
  }
  return undefined;
}

/** Returns an outer variable's index among the captured values, adding it on first use. */
export function captureLocal(scope: FunctionScope, id: LocalId): number {
  const existing = scope.captured.get(id);
  if (existing !== undefined) return existing;
  const { captures } = scope.lambda;
  captures.push(resolveCapture(scope, id));
  const index = captures.length - 1;
  scope.captured.set(id, index);
  return index;
}

function resolveCapture(scope: FunctionScope, id: LocalId): Capture {
  if (scope.self === id) return { from: "self" };
  const { parent } = scope;
  if (parent === undefined) throw new Error(`local ${id} is not bound anywhere around its mention`);
  const slot = parent.slots.get(id);
  return slot === undefined
    ? { from: "captured", index: captureLocal(parent, id) }
    : { from: "slot", index: slot };
}
