import type { Fn, Value } from "../tree/value.ts";

/**
 * The program as it runs. Each piece can run itself on the JavaScript stack (`run`); the machine of
 * machine.ts runs the same pieces on a stack of its own by looking at their parts.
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
    } & Known)
  | { readonly tag: "global"; readonly cell: Cell; readonly run: Run }
  /** `parts` are the arguments. */
  | { readonly tag: "apply"; readonly fn: Part; readonly parts: readonly Part[]; readonly run: Run }
  /** Puts values together without calling anything that was written in Bosatsu. */
  | ({
      readonly tag: "combine";
      readonly parts: readonly Part[];
      readonly combine: (values: readonly Value[]) => Value;
      readonly run: Run;
    } & Known)
  /** A call of the function that is running, in tail position: new parameters, then from the top. */
  | {
      readonly tag: "again";
      readonly parts: readonly Part[];
      readonly slots: readonly number[];
      readonly lambda: Lambda;
      readonly turn: Turn | undefined;
      readonly run: Run;
    }
  | {
      readonly tag: "block";
      readonly steps: readonly Step[];
      readonly body: Code;
      readonly turn: Turn | undefined;
      readonly run: Run;
    }
  | ({
      readonly tag: "match";
      readonly scrutinee: Part;
      readonly branches: readonly Branch[];
      readonly turn: Turn | undefined;
      readonly run: Run;
    } & Known);

/** Present on code that would be simple but for its `again`s: its `run` needs little stack too. */
export type Turn = { readonly lambda: Lambda; readonly depth: number };

/** Code inside other code, with what lets the machine have its value at once. */
export type Part = {
  readonly code: Code;
  /** Present when the code is simple. */
  readonly operand: Operand | undefined;
  /** Present when the code is a top-level value, which may be known already. */
  readonly cell: Cell | undefined;
};

/** Static facts about a value, which let a match branch without building it. */
export type Known = {
  /** Present when the value is the order of two Ints. */
  readonly comparison?: Comparison;
  /** Present when the value is a Bool that the order of two Ints decides. */
  readonly test?: Test;
  /** Present when the value is one of a type with this one constructor: its fields. */
  readonly fields?: readonly Code[];
};

export type Leaf =
  | { readonly from: "slot" | "captured"; readonly index: number }
  | { readonly from: "constant"; readonly value: Value }
  /** A top-level function. */
  | { readonly from: "cell"; readonly cell: Cell }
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
  readonly cell: Cell | undefined;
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
export type Test = {
  readonly comparison: Comparison | undefined;
  readonly onLess: boolean;
  readonly onEqual: boolean;
  readonly onGreater: boolean;
  readonly run: Run;
};

export type Step = { readonly slot: number; readonly value: Code };

export type Branch = {
  readonly match: Match;
  /** Present when a guard takes part in a search: `match` is then not used. */
  readonly search: Search | undefined;
  readonly guard: Part | undefined;
  readonly body: Code;
};

/** Tells whether a value matches a pattern, and fills the pattern's slots. */
export type Match = (value: Value, frame: Frame) => boolean;

/**
 * Finds the next match after position `last`, or the first for `undefined`. Fills the slots and returns
 * the new position.
 */
export type Search = (value: Value, frame: Frame, last: Value | undefined) => Value | undefined;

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
  /** Runs the whole on a frame that holds the arguments. */
  enter: Run;
  /** Present when steps are counted: taken at each call and each turn. */
  step: (() => void) | undefined;
};

/** Where a captured value comes from when the function is made; `self` is the function. */
export type Capture =
  | { readonly from: "slot" | "captured"; readonly index: number }
  | { readonly from: "self" };

/** A top-level value, evaluated on first use. */
export type Cell = {
  readonly package: string;
  readonly name: string;
  value: Value | undefined;
  /** The value's expression, translated at the first call. */
  readonly translation: () => { readonly code: Code; readonly frameSize: number };
};

/** A function made by `close`: the machine enters its code in place of calling it. */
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

/** Returns the `Turn` of code that runs some of `first`, and then one of `last` in tail position. */
export function turnOf(first: readonly Code[], last: readonly Code[]): Turn | undefined {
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
  const run: Run = (frame) => filled(frame[index], index);
  return { tag: "simple", run, leaf: { from: "slot", index } };
}

export function capturedCode(index: number): Code {
  const run: Run = (_, captured) => filled(captured[index], index);
  return { tag: "simple", run, leaf: { from: "captured", index } };
}

/** A slot is read only where its binding is in scope. */
export function filled(value: Value | undefined, slot: number): Value {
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
export function frameOf(size: number, args: readonly Value[]): Frame {
  const frame = newFrame(size);
  for (let at = 0; at < args.length; at += 1) frame[at] = args[at];
  return frame;
}
