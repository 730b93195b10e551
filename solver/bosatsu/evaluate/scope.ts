import type { LocalId } from "../tree/core.ts";
import { type Capture, type Code, capturedCode, type Lambda, slotCode } from "./code.ts";
import { getLeaf } from "./operand.ts";

/** Where the variables of the function that is being translated live. */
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
  depth: number;
  /** One past the highest slot used since the last branch of a match began. */
  top: number;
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
    loops: false,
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
    depth: 0,
    top: 0,
  };
}

const untranslated: Code = {
  tag: "simple",
  run: () => {
    throw new Error("a function was called before it was translated");
  },
};

/** Allocates a variable's slot. Alternatives of a pattern share their variables. */
export function bind(scope: FunctionScope, id: LocalId): number {
  const existing = scope.slots.get(id);
  if (existing !== undefined) return existing;
  const slot = scope.depth;
  scope.depth += 1;
  reserveSlots(scope, scope.depth);
  scope.slots.set(id, slot);
  return slot;
}

/** Makes a variable an alias, if the code only reads a slot or a constant. Returns whether it did. */
export function bindTo(scope: FunctionScope, id: LocalId, code: Code): boolean {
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
  const { slots, constants, self, depth } = scope;
  scope.slots = new Map();
  scope.constants = new Map();
  scope.self = undefined;
  return () => Object.assign(scope, { slots, constants, self, depth });
}

function reserveSlots(scope: FunctionScope, end: number): void {
  scope.top = Math.max(scope.top, end);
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

export function localCode(scope: FunctionScope, id: LocalId): Code {
  const slot = scope.slots.get(id);
  if (slot !== undefined) return slotCode(slot);
  return findConstant(scope, id) ?? capturedCode(capture(scope, id));
}

/** Returns the constant that a variable is bound to here or further out. It need not be captured. */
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
export function capture(scope: FunctionScope, id: LocalId): number {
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
    ? { from: "captured", index: capture(parent, id) }
    : { from: "slot", index: slot };
}
