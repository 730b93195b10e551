import type { Fn, Value } from "../tree/value.ts";
import {
  asFn,
  type Captured,
  type Closure,
  type Code,
  type Frame,
  isClosure,
  type Lambda,
  newFrame,
  type Operand,
  type Run,
} from "./code.ts";
import { isSafe } from "./int.ts";
import { getLeaf, matchIncrement, readOperand, toOperand, toPart } from "./operand.ts";

/** Returns code that calls a Bosatsu function, or a function that is only known at run time. */
export function applyCode(fn: Code, args: readonly Code[]): Code {
  return {
    tag: "apply",
    fn: toPart(fn),
    parts: args.map(toPart),
    run: createApplyRun(fn, args.map(toOperand)),
  };
}

/** Returns code in which the running function calls itself, reusing its captured values. */
export function applySelfCode(fn: Code, lambda: Lambda, args: readonly Code[]): Code {
  const passArguments = createArgumentPasser(args.map(toOperand));
  const run: Run = (frame, captured) => {
    const calleeFrame = newFrame(lambda.frameSize);
    passArguments(calleeFrame, frame, captured);
    return lambda.enter(calleeFrame, captured);
  };
  return { tag: "apply", fn: toPart(fn), parts: args.map(toPart), run };
}

function createApplyRun(fn: Code, args: readonly Operand[]): Run {
  const callee = toOperand(fn);
  const [a, b, c] = args;
  if (a === undefined) return (frame, captured) => asFn(readOperand(callee, frame, captured))();
  if (getLeaf(fn)?.from === "cell") {
    if (b === undefined) return enterOne(callee, a);
    if (c === undefined) return enterTwo(callee, a, b);
    return enterMany(callee, args);
  }
  if (b === undefined) return applyOne(callee, a);
  if (c === undefined) return applyTwo(callee, a, b);
  return applyMany(callee, args);
}

/** Calls a top-level function of one argument, and caches its closure after the first call. */
function enterOne(callee: Operand, a: Operand): Run {
  const step = matchIncrement(a);
  if (step !== undefined) return enterWithIncrement(callee, a, step);
  let cachedClosure: Closure["closure"] | undefined;
  return (frame, captured) => {
    const first = readOperand(a, frame, captured);
    if (cachedClosure === undefined) {
      const fn = asFn(readOperand(callee, frame, captured));
      if (!isClosure(fn)) return fn(first);
      cachedClosure = fn.closure;
    }
    const { lambda, captured: calleeCaptured } = cachedClosure;
    const calleeFrame = newFrame(lambda.frameSize);
    calleeFrame[0] = first;
    return lambda.enter(calleeFrame, calleeCaptured);
  };
}

/** Specializes `enterOne` for an argument such as `n - 1`. */
function enterWithIncrement(callee: Operand, a: Operand, { slot, by }: Increment): Run {
  let cachedClosure: Closure["closure"] | undefined;
  return (frame, captured) => {
    const from = frame[slot];
    let first: Value | undefined = typeof from === "number" ? from + by : undefined;
    if (typeof first !== "number" || !isSafe(first)) first = a.run(frame, captured);
    if (cachedClosure === undefined) {
      const fn = asFn(readOperand(callee, frame, captured));
      if (!isClosure(fn)) return fn(first);
      cachedClosure = fn.closure;
    }
    const { lambda, captured: calleeCaptured } = cachedClosure;
    const calleeFrame = newFrame(lambda.frameSize);
    calleeFrame[0] = first;
    return lambda.enter(calleeFrame, calleeCaptured);
  };
}

type Increment = NonNullable<ReturnType<typeof matchIncrement>>;

function enterTwo(callee: Operand, a: Operand, b: Operand): Run {
  let host: Fn | undefined;
  let cachedClosure: Closure["closure"] | undefined;
  return (frame, captured) => {
    const first = readOperand(a, frame, captured);
    const second = readOperand(b, frame, captured);
    if (host !== undefined) return host(first, second);
    if (cachedClosure === undefined) {
      const fn = asFn(readOperand(callee, frame, captured));
      if (!isClosure(fn)) {
        host = fn;
        return host(first, second);
      }
      cachedClosure = fn.closure;
    }
    const { lambda, captured: calleeCaptured } = cachedClosure;
    const calleeFrame = newFrame(lambda.frameSize);
    calleeFrame[0] = first;
    calleeFrame[1] = second;
    return lambda.enter(calleeFrame, calleeCaptured);
  };
}

function enterMany(callee: Operand, args: readonly Operand[]): Run {
  const passArguments = createArgumentPasser(args);
  const callHost = createHostCaller(args);
  let host: Fn | undefined;
  let cachedClosure: Closure["closure"] | undefined;
  return (frame, captured) => {
    if (host !== undefined) return callHost(host, frame, captured);
    if (cachedClosure === undefined) {
      const fn = asFn(readOperand(callee, frame, captured));
      if (!isClosure(fn)) {
        host = fn;
        return callHost(host, frame, captured);
      }
      cachedClosure = fn.closure;
    }
    const { lambda, captured: calleeCaptured } = cachedClosure;
    const calleeFrame = newFrame(lambda.frameSize);
    passArguments(calleeFrame, frame, captured);
    return lambda.enter(calleeFrame, calleeCaptured);
  };
}

function applyOne(callee: Operand, a: Operand): Run {
  return (frame, captured) => {
    const fn = asFn(readOperand(callee, frame, captured));
    const first = readOperand(a, frame, captured);
    if (!isClosure(fn)) return fn(first);
    const { lambda, captured: calleeCaptured } = fn.closure;
    const calleeFrame = newFrame(lambda.frameSize);
    calleeFrame[0] = first;
    return lambda.enter(calleeFrame, calleeCaptured);
  };
}

function applyTwo(callee: Operand, a: Operand, b: Operand): Run {
  return (frame, captured) => {
    const fn = asFn(readOperand(callee, frame, captured));
    const first = readOperand(a, frame, captured);
    const second = readOperand(b, frame, captured);
    if (!isClosure(fn)) return fn(first, second);
    const { lambda, captured: calleeCaptured } = fn.closure;
    const calleeFrame = newFrame(lambda.frameSize);
    calleeFrame[0] = first;
    calleeFrame[1] = second;
    return lambda.enter(calleeFrame, calleeCaptured);
  };
}

function applyMany(callee: Operand, args: readonly Operand[]): Run {
  const passArguments = createArgumentPasser(args);
  const callHost = createHostCaller(args);
  return (frame, captured) => {
    const fn = asFn(readOperand(callee, frame, captured));
    if (!isClosure(fn)) return callHost(fn, frame, captured);
    const { lambda, captured: calleeCaptured } = fn.closure;
    const calleeFrame = newFrame(lambda.frameSize);
    passArguments(calleeFrame, frame, captured);
    return lambda.enter(calleeFrame, calleeCaptured);
  };
}

type HostCaller = (host: Fn, frame: Frame, captured: Captured) => Value;

/** Returns a function that evaluates the arguments and calls a host function with them. */
function createHostCaller(args: readonly Operand[]): HostCaller {
  const [a, b, c] = args;
  if (a && b && c && args.length === 3) {
    return (host, frame, captured) =>
      host(
        readOperand(a, frame, captured),
        readOperand(b, frame, captured),
        readOperand(c, frame, captured),
      );
  }
  return (host, frame, captured) => host(...args.map((arg) => readOperand(arg, frame, captured)));
}

type ArgumentPasser = (calleeFrame: Frame, frame: Frame, captured: Captured) => void;

/** Returns a function that evaluates the arguments into the callee's frame. */
function createArgumentPasser(args: readonly Operand[]): ArgumentPasser {
  const [a, b, c, d] = args;
  if (a && b && c && args.length === 3) {
    return (calleeFrame, frame, captured) => {
      calleeFrame[0] = readOperand(a, frame, captured);
      calleeFrame[1] = readOperand(b, frame, captured);
      calleeFrame[2] = readOperand(c, frame, captured);
    };
  }
  if (a && b && c && d && args.length === 4) {
    return (calleeFrame, frame, captured) => {
      calleeFrame[0] = readOperand(a, frame, captured);
      calleeFrame[1] = readOperand(b, frame, captured);
      calleeFrame[2] = readOperand(c, frame, captured);
      calleeFrame[3] = readOperand(d, frame, captured);
    };
  }
  return (calleeFrame, frame, captured) => {
    let index = 0;
    for (const arg of args) {
      calleeFrame[index] = readOperand(arg, frame, captured);
      index += 1;
    }
  };
}
