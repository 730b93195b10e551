import type { Fn, PendingCall, Resumption, Value } from "../tree/value.ts";
import { enterPrologue } from "./closure.ts";
import {
  again,
  asFn,
  type Captured,
  type Cell,
  type Closure,
  type Code,
  type Frame,
  frameOf,
  isClosure,
  type Lambda,
  newFrame,
  nothingCaptured,
  type Part,
} from "./code.ts";
import { EvaluationLimit } from "./limit.ts";
import { read } from "./operand.ts";
import { isResumable } from "./resumable.ts";

// The fallback interpreter for code that overflows JavaScript's stack. It keeps an explicit stack and
// eliminates tail calls, but is slower. `simple` code still runs directly, and a task is made only where
// something has to wait.

/** Evaluates a top-level value on the machine. */
export function forceDeep(cell: Cell, tasksMax: number): Value {
  const machine = newMachine(tasksMax);
  force(machine, cell);
  return run(machine);
}

export function callDeep(fn: Fn, args: readonly Value[], tasksMax: number): Value {
  const machine = newMachine(tasksMax);
  call(machine, fn, args);
  return run(machine);
}

type Coded<Tag> = Extract<Code, { tag: Tag }>;

/** A continuation: what to do with the value being computed. */
type Task =
  | { readonly tag: "store"; readonly cell: Cell }
  | { readonly tag: "host"; readonly resumption: Resumption }
  | WaitingCode;

type WaitingCode =
  | Waiting<"callee", Coded<"apply">, undefined>
  | Waiting<"part", Coded<"apply" | "combine" | "again">, Values>
  | Waiting<"step", Coded<"block">, undefined>
  | Waiting<"scrutinee", Coded<"match">, undefined>
  | Waiting<"guard", Coded<"match">, Tried>;

/** Code that waits for the value of its piece number `at`. All have one shape, which is quicker to read. */
type Waiting<Tag, Of, Held> = {
  readonly tag: Tag;
  readonly code: Of;
  readonly frame: Frame;
  readonly captured: Captured;
  readonly at: number;
  readonly held: Held;
};

/** The values of the first parts, and the function that they are for. Of a closure they are the new frame. */
type Values = { readonly fn: Fn | undefined; readonly values: Frame };

/** The value that is matched, and the last solution of a search in it. */
type Tried = { readonly value: Value; readonly found: Value | undefined };

/** Either about to run `next`, or, without one, holding the `value` that the last task waits for. */
type Machine = {
  readonly tasks: Task[];
  readonly tasksMax: number;
  next: Code | undefined;
  frame: Frame;
  captured: Captured;
  value: Value;
};

function newMachine(tasksMax: number): Machine {
  return {
    tasks: [],
    tasksMax,
    next: undefined,
    frame: [],
    captured: nothingCaptured,
    value: false,
  };
}

function run(machine: Machine): Value {
  for (;;) {
    const { next } = machine;
    if (next !== undefined) {
      enter(machine, next);
    } else {
      const task = machine.tasks.pop();
      if (task === undefined) return machine.value;
      resume(machine, task);
    }
  }
}

function goTo(machine: Machine, code: Code, frame: Frame, captured: Captured): void {
  machine.next = code;
  machine.frame = frame;
  machine.captured = captured;
}

function give(machine: Machine, value: Value): void {
  machine.next = undefined;
  machine.value = value;
}

function push(machine: Machine, task: Task): void {
  const { tasks, tasksMax } = machine;
  if (tasks.length >= tasksMax) {
    throw new EvaluationLimit(`calls are nested more than ${tasksMax} deep`);
  }
  tasks.push(task);
}

function enter(machine: Machine, code: Code): void {
  const { frame, captured } = machine;
  switch (code.tag) {
    case "match":
      if (code.turn !== undefined) endTurn(machine, code.turn.lambda, code.run(frame, captured));
      else enterMatch(machine, code);
      break;
    case "apply":
      enterApply(machine, code);
      break;
    case "simple":
      give(machine, code.run(frame, captured));
      break;
    case "again":
      if (code.turn !== undefined) endTurn(machine, code.lambda, code.run(frame, captured));
      else parts(machine, code, 0, { fn: undefined, values: newFrame(code.parts.length) });
      break;
    case "combine":
      parts(machine, code, 0, { fn: undefined, values: exactly(code.parts.length) });
      break;
    case "block":
      if (code.turn !== undefined) endTurn(machine, code.turn.lambda, code.run(frame, captured));
      else steps(machine, code, 0);
      break;
    case "global":
      force(machine, code.cell);
      break;
  }
}

function enterMatch(machine: Machine, code: Coded<"match">): void {
  const { frame, captured } = machine;
  const value = atHand(code.scrutinee, frame, captured);
  if (value !== undefined) {
    branch(machine, code, 0, { value, found: undefined });
  } else {
    push(machine, { tag: "scrutinee", code, frame, captured, at: 0, held: undefined });
    machine.next = code.scrutinee.code;
  }
}

function enterApply(machine: Machine, code: Coded<"apply">): void {
  const { frame, captured } = machine;
  const fn = atHand(code.fn, frame, captured);
  if (fn !== undefined) {
    apply(machine, code, asFn(fn));
  } else {
    push(machine, { tag: "callee", code, frame, captured, at: 0, held: undefined });
    machine.next = code.fn.code;
  }
}

function resume(machine: Machine, task: Task): void {
  if (task.tag === "store") task.cell.value = machine.value;
  else if (task.tag === "host") hostStep(machine, task, task.resumption.next(machine.value));
  else resumeCode(machine, task);
}

function resumeCode(machine: Machine, task: WaitingCode): void {
  const { value } = machine;
  machine.frame = task.frame;
  machine.captured = task.captured;
  switch (task.tag) {
    case "part":
      task.held.values[task.at] = value;
      parts(machine, task.code, task.at + 1, task.held);
      break;
    case "callee":
      apply(machine, task.code, asFn(value));
      break;
    case "step":
      task.frame[pieceAt(task.code.steps, task.at).slot] = value;
      steps(machine, task.code, task.at + 1);
      break;
    case "scrutinee":
      branch(machine, task.code, 0, { value, found: undefined });
      break;
    case "guard": {
      const { body, search } = pieceAt(task.code.branches, task.at);
      if (value === true) machine.next = body;
      else branch(machine, task.code, search === undefined ? task.at + 1 : task.at, task.held);
      break;
    }
  }
}

/** Returns the value of a part that is simple or known already. */
function atHand({ operand, cell }: Part, frame: Frame, captured: Captured): Value | undefined {
  return operand === undefined ? cell?.value : read(operand, frame, captured);
}

function force(machine: Machine, cell: Cell): void {
  if (cell.value !== undefined) {
    give(machine, cell.value);
  } else {
    const { code, frameSize } = cell.translation();
    push(machine, { tag: "store", cell });
    goTo(machine, code, frameOf(frameSize, []), nothingCaptured);
  }
}

function call(machine: Machine, fn: Fn, args: readonly Value[]): void {
  if (isClosure(fn)) {
    enterClosure(machine, fn, frameOf(fn.closure.lambda.frameSize, args));
  } else if (isResumable(fn)) {
    const resumption = fn.start(...args);
    hostStep(machine, { tag: "host", resumption }, resumption.next());
  } else {
    give(machine, fn(...args));
  }
}

function enterClosure(machine: Machine, { closure }: Closure, frame: Frame): void {
  const { lambda, captured } = closure;
  lambda.step?.();
  if (lambda.prologue.length > 0) enterPrologue(lambda, frame, captured);
  goTo(machine, lambda.body, frame, captured);
}

/** Returns a native function's result, or makes the call that it waits for. */
function hostStep(machine: Machine, task: Task, step: IteratorResult<PendingCall, Value>): void {
  if (step.done === true) {
    give(machine, step.value);
  } else {
    push(machine, task);
    call(machine, step.value.fn, step.value.args);
  }
}

function apply(machine: Machine, code: Coded<"apply">, fn: Fn): void {
  const values = isClosure(fn) ? newFrame(fn.closure.lambda.frameSize) : exactly(code.parts.length);
  parts(machine, code, 0, { fn, values });
}

/** Evaluates the parts from `from` on, then applies or combines them. */
function parts(
  machine: Machine,
  code: Coded<"apply" | "combine" | "again">,
  from: number,
  held: Values,
): void {
  const { frame, captured } = machine;
  const { fn, values } = held;
  const all = code.parts;
  for (let at = from; at < all.length; at += 1) {
    const part = pieceAt(all, at);
    const value = atHand(part, frame, captured);
    if (value === undefined) {
      push(machine, { tag: "part", code, frame, captured, at, held });
      machine.next = part.code;
      return;
    }
    values[at] = value;
  }
  if (fn !== undefined) {
    if (isClosure(fn)) enterClosure(machine, fn, values);
    else call(machine, fn, whole(values));
  } else if (code.tag === "combine") {
    give(machine, code.combine(whole(values)));
  } else if (code.tag === "again") {
    for (let at = 0; at < all.length; at += 1) frame[pieceAt(code.slots, at)] = values[at];
    endTurn(machine, code.lambda, again);
  }
}

/** Gives a function's result, or after `again` starts its body anew on the running frame. */
function endTurn(machine: Machine, lambda: Lambda, result: Value): void {
  if (result !== again) {
    give(machine, result);
  } else {
    lambda.step?.();
    machine.next = lambda.body;
  }
}

function steps(machine: Machine, code: Coded<"block">, from: number): void {
  const { frame, captured } = machine;
  for (let at = from; at < code.steps.length; at += 1) {
    const { slot, value } = pieceAt(code.steps, at);
    if (value.tag !== "simple") {
      push(machine, { tag: "step", code, frame, captured, at, held: undefined });
      machine.next = value;
      return;
    }
    frame[slot] = value.run(frame, captured);
  }
  machine.next = code.body;
}

/** Tries the branches from `from` on, up to a guard that has to be run here. */
function branch(machine: Machine, code: Coded<"match">, from: number, tried: Tried): void {
  const { frame, captured } = machine;
  const { value } = tried;
  let { found } = tried;
  // A checked match is total.
  for (let at = from; ; ) {
    const { match, search, guard, body } = pieceAt(code.branches, at);
    if (search !== undefined) found = search(value, frame, found);
    const fits = search === undefined ? match(value, frame) : found !== undefined;
    const holds = fits && (guard === undefined || atHand(guard, frame, captured));
    if (holds === true) {
      machine.next = body;
      return;
    }
    if (holds === undefined) {
      push(machine, { tag: "guard", code, frame, captured, at, held: { value, found } });
      machine.next = guard?.code;
      return;
    }
    // A pattern that is still searching may fit in one more way.
    if (!fits || search === undefined) at += 1;
  }
}

/** Returns room for exactly `count` values: an array that grows takes room for seventeen. */
function exactly(count: number): Frame {
  if (count === 1) return [undefined];
  if (count === 2) return [undefined, undefined];
  return count === 3 ? [undefined, undefined, undefined] : [];
}

/** Returns what `exactly` made, once every place of it is filled. */
function whole(values: Frame): readonly Value[] {
  return values as readonly Value[];
}

function pieceAt<Piece>(pieces: readonly Piece[], at: number): Piece {
  const piece = pieces[at];
  if (piece === undefined) throw new Error(`code of ${pieces.length} pieces has no piece ${at}`);
  return piece;
}
