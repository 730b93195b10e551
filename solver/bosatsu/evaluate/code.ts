import type { Fn, Value } from "../tree/value.ts";

/**
 * The executable form of a program. Each node can run on the JavaScript stack (`run`). The interpreter in machine.ts
 * runs the same nodes on its own stack by inspecting their parts.
 */

/** The variables of one call, by slot. Slots above the parameters are filled as bindings are met. */
export type Frame = (Value | undefined)[];

/** The values that a closure captured when it was created. */
export type Captured = readonly Value[];

export type Run = (frame: Frame, captured: Captured) => Value;

export type Code =
  /** Needs little stack: it calls no Bosatsu function, and nests only to a bounded depth. */
  | ({
      readonly tag: "simple";
      readonly run: Run;
      /** Present when it is so simple that it can be read in place. */
      readonly leaf?: Leaf;
      /** How deeply its parts are nested; none without parts. */
      readonly depth?: number;
    } & StaticFacts)
  | { readonly tag: "global"; readonly cell: GlobalCell; readonly run: Run }
  /** `parts` are the arguments. */
  | {
      readonly tag: "apply";
      readonly fn: CodePart;
      readonly parts: readonly CodePart[];
      readonly run: Run;
    }
  /** Puts values together without calling anything that was written in Bosatsu. */
  | ({
      readonly tag: "combine";
      readonly parts: readonly CodePart[];
      readonly combine: (values: readonly Value[]) => Value;
      readonly run: Run;
    } & StaticFacts)
  /** A self tail call: sets the new parameters, then restarts the body. */
  | {
      readonly tag: "again";
      readonly parts: readonly CodePart[];
      readonly slots: readonly number[];
      readonly lambda: Lambda;
      readonly turn: LoopBody | undefined;
      readonly run: Run;
    }
  | {
      readonly tag: "block";
      readonly steps: readonly BlockStep[];
      readonly body: Code;
      readonly turn: LoopBody | undefined;
      readonly run: Run;
    }
  | ({
      readonly tag: "match";
      readonly scrutinee: CodePart;
      readonly branches: readonly Branch[];
      readonly turn: LoopBody | undefined;
      readonly run: Run;
    } & StaticFacts);

/** Present on code that is simple except for its `again` nodes. Its `run` also needs little stack. */
export type LoopBody = { readonly lambda: Lambda; readonly depth: number };

/** A child node, with the data that lets the machine get its value immediately. */
export type CodePart = {
  readonly code: Code;
  /** Present when the code is simple. */
  readonly operand: Operand | undefined;
  /** Present when the code is a top-level value, which may be known already. */
  readonly cell: GlobalCell | undefined;
};

/** Static facts about a value, which let a match branch without building it. */
export type StaticFacts = {
  /** Present when the value is the order of two Ints. */
  readonly comparison?: Comparison;
  /** Present when the value is a Bool that the order of two Ints decides. */
  readonly test?: Condition;
  /** Present when the value is one of a type with this one constructor: its fields. */
  readonly fields?: readonly Code[];
};

export type Leaf =
  | { readonly from: "slot" | "captured"; readonly index: number }
  | { readonly from: "constant"; readonly value: Value }
  /** A top-level function. */
  | { readonly from: "cell"; readonly cell: GlobalCell }
  | { readonly from: "sum"; readonly sum: Sum };

/** A slot plus or minus another slot or a constant. */
export type Sum = {
  readonly slot: number;
  /** -1 when it is `amount` that is added. */
  readonly other: number;
  readonly amount: number;
  readonly sign: 1 | -1;
};

/**
 * A subexpression prepared for `read`, which evaluates leaves inline: an indirect call costs several
 * times as much.
 */
export type Operand = {
  readonly kind: 0 | 1 | 2 | 3 | 4 | 5;
  readonly index: number;
  readonly value: Value;
  readonly cell: GlobalCell | undefined;
  readonly sum: Sum | undefined;
  /** Works for every kind. */
  readonly run: Run;
};

/** The two Ints that a code compares. */
export type Comparison = {
  readonly left: Operand;
  readonly right: Operand;
  /** The fast path for comparing a slot with the constant `amount`; -1 otherwise. */
  readonly slot: number;
  readonly amount: number;
};

/** A condition: a comparison of two Ints with its result for each order, or else any code. */
export type Condition = {
  readonly comparison: Comparison | undefined;
  readonly onLess: boolean;
  readonly onEqual: boolean;
  readonly onGreater: boolean;
  readonly run: Run;
};

export type BlockStep = { readonly slot: number; readonly value: Code };

export type Branch = {
  readonly match: Matcher;
  /** Present when a guard takes part in a search: `match` is then not used. */
  readonly search: MatchSearch | undefined;
  readonly guard: CodePart | undefined;
  readonly body: Code;
};

/** Returns whether a value matches a pattern, and fills the pattern's slots. */
export type Matcher = (value: Value, frame: Frame) => boolean;

/**
 * Finds the next match after position `last`, or the first for `undefined`. Fills the slots and returns
 * the new position.
 */
export type MatchSearch = (
  value: Value,
  frame: Frame,
  last: Value | undefined,
) => Value | undefined;

/** A function's code. All but the arity is settled once the whole of its body has been translated. */
export type Lambda = {
  readonly arity: number;
  /** How many slots a frame needs. */
  frameSize: number;
  readonly captures: Capture[];
  /** Slots filled from what was captured before the body runs: parameters of outer groups of a def. */
  readonly prologue: { readonly slot: number; readonly capture: number }[];
  /** True when the body holds an `again`. */
  loops: boolean;
  body: Code;
  /** Runs the function on a frame that holds the arguments. */
  enter: Run;
  /** Present when steps are counted. Called at each call and each loop iteration. */
  step: (() => void) | undefined;
};

/** Where a captured value comes from when the function is made; `self` is the function. */
export type Capture =
  | { readonly from: "slot" | "captured"; readonly index: number }
  | { readonly from: "self" };

/** A top-level value, evaluated on first use. */
export type GlobalCell = {
  readonly package: string;
  readonly name: string;
  value: Value | undefined;
  /** The value's expression, translated at the first call. */
  readonly translation: () => { readonly code: Code; readonly frameSize: number };
};

/** A function made by `createClosure`: the machine enters its code in place of calling it. */
export type Closure = Fn & {
  readonly closure: { readonly lambda: Lambda; readonly captured: Captured };
};

/** What an `again` returns to the function's own loop. */
export const again: Value = { opaque: "again" };

export const nothingCaptured: Captured = [];

/** Deeper code is not `simple`, so that the machine can run it when JavaScript's stack is too small. */
const simpleDepthMax = 200;

/** Returns the depth of code made of these parts, or `undefined` if it is not simple. */
export function simpleDepth(parts: readonly Code[]): number | undefined {
  let depth = 0;
  for (const part of parts) {
    if (part.tag !== "simple") return undefined;
    depth = Math.max(depth, (part.depth ?? 0) + 1);
  }
  return depth <= simpleDepthMax ? depth : undefined;
}

/** Returns the `LoopBody` of code that runs some of `first`, and then one of `last` in tail position. */
export function getLoopBody(first: readonly Code[], last: readonly Code[]): LoopBody | undefined {
  let depth = simpleDepth([...first, ...last.filter(({ tag }) => tag === "simple")]);
  let lambda: Lambda | undefined;
  for (const code of last) {
    if (code.tag === "simple") continue;
    const turn = "turn" in code ? code.turn : undefined;
    if (turn === undefined || depth === undefined || turn.depth >= simpleDepthMax) return undefined;
    depth = Math.max(depth, turn.depth + 1);
    lambda = turn.lambda;
  }
  return lambda === undefined || depth === undefined ? undefined : { lambda, depth };
}

export function constantCode(value: Value): Code {
  return { tag: "simple", run: () => value, leaf: { from: "constant", value } };
}

export function slotCode(index: number): Code {
  const run: Run = (frame) => requireFilled(frame[index], index);
  return { tag: "simple", run, leaf: { from: "slot", index } };
}

export function capturedCode(index: number): Code {
  const run: Run = (_, captured) => requireFilled(captured[index], index);
  return { tag: "simple", run, leaf: { from: "captured", index } };
}

/** A slot is read only where its binding is in scope. */
export function requireFilled(value: Value | undefined, slot: number): Value {
  if (value === undefined) throw new Error(`slot ${slot} was read before it was filled`);
  return value;
}

export function asFn(value: Value): Fn {
  if (typeof value !== "function") throw new Error(`not a function: ${String(value)}`);
  return value;
}

export function isClosure(fn: Fn): fn is Closure {
  return "closure" in fn;
}

/** Returns a frame of at least `size` empty slots. Array literals are the fastest way to allocate one. */
export function newFrame(size: number): Frame {
  if (size <= 2) return [undefined, undefined];
  if (size <= 4) return [undefined, undefined, undefined, undefined];
  if (size <= 8) {
    return [undefined, undefined, undefined, undefined, undefined, undefined, undefined, undefined];
  }
  return wideFrame(size);
}

const sixteen: Frame = Array.from({ length: 16 }, () => undefined);

function wideFrame(size: number): Frame {
  const frame = sixteen.slice();
  while (frame.length < size) frame.push(undefined);
  return frame;
}

/** Returns a frame of at least `size` slots that begins with the arguments. */
export function createFrameWith(size: number, args: readonly Value[]): Frame {
  const frame = newFrame(size);
  for (let at = 0; at < args.length; at += 1) frame[at] = args[at];
  return frame;
}
