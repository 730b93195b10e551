import type { Fn, PendingCall, Resumption, Value } from "../tree/value.ts";
import { enterPrologue } from "./closure.ts";
import {
  again,
  asFn,
  type Captured,
  type Closure,
  type Code,
  type CodePart,
  createFrameWith,
  type Frame,
  type GlobalCell,
  isClosure,
  type Lambda,
  newFrame,
  nothingCaptured,
} from "./code.ts";
import { EvaluationLimit } from "./limit.ts";
import { readOperand } from "./operand.ts";
import { isResumable } from "./resumable.ts";

// The fallback interpreter for code that overflows JavaScript's stack. It keeps an explicit stack and
// eliminates tail calls, but is slower. `simple` code still runs directly, and a task is made only where
// something has to wait.

/** Evaluates a top-level value on the machine. */
export function forceDeep(cell: GlobalCell, tasksMax: number): Value {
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
  | { readonly tag: "store"; readonly cell: GlobalCell }
  | { readonly tag: "host"; readonly resumption: Resumption }
  | SuspendedCode;

type SuspendedCode =
  | SuspendedNode<"callee", Coded<"apply">, undefined>
  | SuspendedNode<"part", Coded<"apply" | "combine" | "again">, Values>
  | SuspendedNode<"step", Coded<"block">, undefined>
  | SuspendedNode<"scrutinee", Coded<"match">, undefined>
  | SuspendedNode<"guard", Coded<"match">, MatchAttempt>;

/** Code that waits for the value of its piece number `at`. All have one shape, which is quicker to read. */
type SuspendedNode<Tag, Of, Held> = {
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
type MatchAttempt = { readonly value: Value; readonly found: Value | undefined };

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

function returnValue(machine: Machine, value: Value): void {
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
      if (code.turn !== undefined)
        finishIteration(machine, code.turn.lambda, code.run(frame, captured));
      else enterMatch(machine, code);
      break;
    case "apply":
      enterApply(machine, code);
      break;
    case "simple":
      returnValue(machine, code.run(frame, captured));
      break;
    case "again":
      if (code.turn !== undefined) finishIteration(machine, code.lambda, code.run(frame, captured));
      else evaluateParts(machine, code, 0, { fn: undefined, values: newFrame(code.parts.length) });
      break;
    case "combine":
      evaluateParts(machine, code, 0, { fn: undefined, values: allocateExact(code.parts.length) });
      break;
    case "block":
      if (code.turn !== undefined)
        finishIteration(machine, code.turn.lambda, code.run(frame, captured));
      else steps(machine, code, 0);
      break;
    case "global":
      force(machine, code.cell);
      break;
  }
}

function enterMatch(machine: Machine, code: Coded<"match">): void {
  const { frame, captured } = machine;
  const value = tryGetValue(code.scrutinee, frame, captured);
  if (value !== undefined) {
    branch(machine, code, 0, { value, found: undefined });
  } else {
    push(machine, { tag: "scrutinee", code, frame, captured, at: 0, held: undefined });
    machine.next = code.scrutinee.code;
  }
}

function enterApply(machine: Machine, code: Coded<"apply">): void {
  const { frame, captured } = machine;
  const fn = tryGetValue(code.fn, frame, captured);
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

function resumeCode(machine: Machine, task: SuspendedCode): void {
  const { value } = machine;
  machine.frame = task.frame;
  machine.captured = task.captured;
  switch (task.tag) {
    case "part":
      task.held.values[task.at] = value;
      evaluateParts(machine, task.code, task.at + 1, task.held);
      break;
    case "callee":
      apply(machine, task.code, asFn(value));
      break;
    case "step":
      task.frame[getPiece(task.code.steps, task.at).slot] = value;
      steps(machine, task.code, task.at + 1);
      break;
    case "scrutinee":
      branch(machine, task.code, 0, { value, found: undefined });
      break;
    case "guard": {
      const { body, search } = getPiece(task.code.branches, task.at);
      if (value === true) machine.next = body;
      else branch(machine, task.code, search === undefined ? task.at + 1 : task.at, task.held);
      break;
    }
  }
}

/** Returns the value of a part that is simple or known already. */
function tryGetValue(
  { operand, cell }: CodePart,
  frame: Frame,
  captured: Captured,
): Value | undefined {
  return operand === undefined ? cell?.value : readOperand(operand, frame, captured);
}

function force(machine: Machine, cell: GlobalCell): void {
  if (cell.value !== undefined) {
    returnValue(machine, cell.value);
  } else {
    const { code, frameSize } = cell.translation();
    push(machine, { tag: "store", cell });
    goTo(machine, code, createFrameWith(frameSize, []), nothingCaptured);
  }
}

function call(machine: Machine, fn: Fn, args: readonly Value[]): void {
  if (isClosure(fn)) {
    enterClosure(machine, fn, createFrameWith(fn.closure.lambda.frameSize, args));
  } else if (isResumable(fn)) {
    const resumption = fn.start(...args);
    hostStep(machine, { tag: "host", resumption }, resumption.next());
  } else {
    returnValue(machine, fn(...args));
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
    returnValue(machine, step.value);
  } else {
    push(machine, task);
    call(machine, step.value.fn, step.value.args);
  }
}

function apply(machine: Machine, code: Coded<"apply">, fn: Fn): void {
  const values = isClosure(fn)
    ? newFrame(fn.closure.lambda.frameSize)
    : allocateExact(code.parts.length);
  evaluateParts(machine, code, 0, { fn, values });
}

/** Evaluates the parts from `from` on, then applies or combines them. */
function evaluateParts(
  machine: Machine,
  code: Coded<"apply" | "combine" | "again">,
  from: number,
  held: Values,
): void {
  const { frame, captured } = machine;
  const { fn, values } = held;
  const all = code.parts;
  for (let at = from; at < all.length; at += 1) {
    const part = getPiece(all, at);
    const value = tryGetValue(part, frame, captured);
    if (value === undefined) {
      push(machine, { tag: "part", code, frame, captured, at, held });
      machine.next = part.code;
      return;
    }
    values[at] = value;
  }
  if (fn !== undefined) {
    if (isClosure(fn)) enterClosure(machine, fn, values);
    else call(machine, fn, asFilled(values));
  } else if (code.tag === "combine") {
    returnValue(machine, code.combine(asFilled(values)));
  } else if (code.tag === "again") {
    for (let at = 0; at < all.length; at += 1) frame[getPiece(code.slots, at)] = values[at];
    finishIteration(machine, code.lambda, again);
  }
}

/** Returns a function's result, or restarts its body on the current frame after `again`. */
function finishIteration(machine: Machine, lambda: Lambda, result: Value): void {
  if (result !== again) {
    returnValue(machine, result);
  } else {
    lambda.step?.();
    machine.next = lambda.body;
  }
}

function steps(machine: Machine, code: Coded<"block">, from: number): void {
  const { frame, captured } = machine;
  for (let at = from; at < code.steps.length; at += 1) {
    const { slot, value } = getPiece(code.steps, at);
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
function branch(machine: Machine, code: Coded<"match">, from: number, attempt: MatchAttempt): void {
  const { frame, captured } = machine;
  const { value } = attempt;
  let { found } = attempt;
  // A checked match is total.
  for (let at = from; ; ) {
    const { match, search, guard, body } = getPiece(code.branches, at);
    if (search !== undefined) found = search(value, frame, found);
    const fits = search === undefined ? match(value, frame) : found !== undefined;
    const holds = fits && (guard === undefined || tryGetValue(guard, frame, captured));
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

/** Allocates exactly `count` slots, because an array that grows reserves room for seventeen. */
function allocateExact(count: number): Frame {
  if (count === 1) return [undefined];
  if (count === 2) return [undefined, undefined];
  return count === 3 ? [undefined, undefined, undefined] : [];
}

/** Returns an array from `allocateExact` once every slot is filled. */
function asFilled(values: Frame): readonly Value[] {
  return values as readonly Value[];
}

function getPiece<Piece>(pieces: readonly Piece[], at: number): Piece {
  const piece = pieces[at];
  if (piece === undefined) throw new Error(`code of ${pieces.length} pieces has no piece ${at}`);
  return piece;
}
