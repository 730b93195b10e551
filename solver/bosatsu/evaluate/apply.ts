import type { Fn, Value } from "../tree/value.ts";
import {
  asFn,
  type CapturedValues,
  type Closure,
  type Code,
  createFrame,
  type Frame,
  isClosure,
  type Lambda,
  type Operand,
  type RunFn,
} from "./code.ts";
import { isSafe } from "./int.ts";
import { getLeaf, matchIncrement, readOperand, toCodePart, toOperand } from "./operand.ts";

/** Returns code that calls a Bosatsu function, or a function that is only known at run time. */
export function createApplyCode(fn: Code, args: readonly Code[]): Code {
  return {
    tag: "apply",
    fn: toCodePart(fn),
    parts: args.map(toCodePart),
    run: createApplyRun(fn, args.map(toOperand)),
  };
}

/** Returns code in which the running function calls itself, reusing its captured values. */
export function createSelfApplyCode(fn: Code, lambda: Lambda, args: readonly Code[]): Code {
  const passArguments = createArgumentPasser(args.map(toOperand));
  const run: RunFn = (frame, captured) => {
    const calleeFrame = createFrame(lambda.frameSize);
    passArguments(calleeFrame, frame, captured);
    return lambda.enter(calleeFrame, captured);
  };
  return { tag: "apply", fn: toCodePart(fn), parts: args.map(toCodePart), run };
}

function createApplyRun(fn: Code, args: readonly Operand[]): RunFn {
  const callee = toOperand(fn);
  const [a, b, c] = args;
  if (a === undefined) return (frame, captured) => asFn(readOperand(callee, frame, captured))();
  if (getLeaf(fn)?.from === "cell") {
    if (b === undefined) return createUnaryGlobalCall(callee, a);
    if (c === undefined) return createBinaryGlobalCall(callee, a, b);
    return createNaryGlobalCall(callee, args);
  }
  if (b === undefined) return createUnaryCall(callee, a);
  if (c === undefined) return createBinaryCall(callee, a, b);
  return createNaryCall(callee, args);
}

/**
 * Returns code that calls a top-level function of one argument, and caches the function's closure after the first
 * call.
 */
function createUnaryGlobalCall(callee: Operand, a: Operand): RunFn {
  const increment = matchIncrement(a);
  if (increment !== undefined) return createIncrementGlobalCall(callee, a, increment);
  let cachedClosure: Closure["closure"] | undefined;
  return (frame, captured) => {
    const first = readOperand(a, frame, captured);
    if (cachedClosure === undefined) {
      const fn = asFn(readOperand(callee, frame, captured));
      if (!isClosure(fn)) return fn(first);
      cachedClosure = fn.closure;
    }
    const { lambda, captured: calleeCaptured } = cachedClosure;
    const calleeFrame = createFrame(lambda.frameSize);
    calleeFrame[0] = first;
    return lambda.enter(calleeFrame, calleeCaptured);
  };
}

/** Specializes `createUnaryGlobalCall` for an argument that adds a constant to a variable, such as `n - 1`. */
function createIncrementGlobalCall(callee: Operand, a: Operand, { slot, delta }: Increment): RunFn {
  let cachedClosure: Closure["closure"] | undefined;
  return (frame, captured) => {
    const slotValue = frame[slot];
    let first: Value | undefined = typeof slotValue === "number" ? slotValue + delta : undefined;
    if (typeof first !== "number" || !isSafe(first)) first = a.run(frame, captured);
    if (cachedClosure === undefined) {
      const fn = asFn(readOperand(callee, frame, captured));
      if (!isClosure(fn)) return fn(first);
      cachedClosure = fn.closure;
    }
    const { lambda, captured: calleeCaptured } = cachedClosure;
    const calleeFrame = createFrame(lambda.frameSize);
    calleeFrame[0] = first;
    return lambda.enter(calleeFrame, calleeCaptured);
  };
}

type Increment = NonNullable<ReturnType<typeof matchIncrement>>;

function createBinaryGlobalCall(callee: Operand, a: Operand, b: Operand): RunFn {
  let hostFn: Fn | undefined;
  let cachedClosure: Closure["closure"] | undefined;
  return (frame, captured) => {
    const first = readOperand(a, frame, captured);
    const second = readOperand(b, frame, captured);
    if (hostFn !== undefined) return hostFn(first, second);
    if (cachedClosure === undefined) {
      const fn = asFn(readOperand(callee, frame, captured));
      if (!isClosure(fn)) {
        hostFn = fn;
        return hostFn(first, second);
      }
      cachedClosure = fn.closure;
    }
    const { lambda, captured: calleeCaptured } = cachedClosure;
    const calleeFrame = createFrame(lambda.frameSize);
    calleeFrame[0] = first;
    calleeFrame[1] = second;
    return lambda.enter(calleeFrame, calleeCaptured);
  };
}

function createNaryGlobalCall(callee: Operand, args: readonly Operand[]): RunFn {
  const passArguments = createArgumentPasser(args);
  const callHost = createHostCaller(args);
  let hostFn: Fn | undefined;
  let cachedClosure: Closure["closure"] | undefined;
  return (frame, captured) => {
    if (hostFn !== undefined) return callHost(hostFn, frame, captured);
    if (cachedClosure === undefined) {
      const fn = asFn(readOperand(callee, frame, captured));
      if (!isClosure(fn)) {
        hostFn = fn;
        return callHost(hostFn, frame, captured);
      }
      cachedClosure = fn.closure;
    }
    const { lambda, captured: calleeCaptured } = cachedClosure;
    const calleeFrame = createFrame(lambda.frameSize);
    passArguments(calleeFrame, frame, captured);
    return lambda.enter(calleeFrame, calleeCaptured);
  };
}

function createUnaryCall(callee: Operand, a: Operand): RunFn {
  return (frame, captured) => {
    const fn = asFn(readOperand(callee, frame, captured));
    const first = readOperand(a, frame, captured);
    if (!isClosure(fn)) return fn(first);
    const { lambda, captured: calleeCaptured } = fn.closure;
    const calleeFrame = createFrame(lambda.frameSize);
    calleeFrame[0] = first;
    return lambda.enter(calleeFrame, calleeCaptured);
  };
}

function createBinaryCall(callee: Operand, a: Operand, b: Operand): RunFn {
  return (frame, captured) => {
    const fn = asFn(readOperand(callee, frame, captured));
    const first = readOperand(a, frame, captured);
    const second = readOperand(b, frame, captured);
    if (!isClosure(fn)) return fn(first, second);
    const { lambda, captured: calleeCaptured } = fn.closure;
    const calleeFrame = createFrame(lambda.frameSize);
    calleeFrame[0] = first;
    calleeFrame[1] = second;
    return lambda.enter(calleeFrame, calleeCaptured);
  };
}

function createNaryCall(callee: Operand, args: readonly Operand[]): RunFn {
  const passArguments = createArgumentPasser(args);
  const callHost = createHostCaller(args);
  return (frame, captured) => {
    const fn = asFn(readOperand(callee, frame, captured));
    if (!isClosure(fn)) return callHost(fn, frame, captured);
    const { lambda, captured: calleeCaptured } = fn.closure;
    const calleeFrame = createFrame(lambda.frameSize);
    passArguments(calleeFrame, frame, captured);
    return lambda.enter(calleeFrame, calleeCaptured);
  };
}

type HostCaller = (hostFn: Fn, frame: Frame, captured: CapturedValues) => Value;

/** Returns a function that evaluates the arguments and calls a host function with them. */
function createHostCaller(args: readonly Operand[]): HostCaller {
  const [a, b, c] = args;
  if (a && b && c && args.length === 3) {
    return (hostFn, frame, captured) =>
      hostFn(
        readOperand(a, frame, captured),
        readOperand(b, frame, captured),
        readOperand(c, frame, captured),
      );
  }
  return (hostFn, frame, captured) =>
    hostFn(...args.map((arg) => readOperand(arg, frame, captured)));
}

type ArgumentPasser = (calleeFrame: Frame, frame: Frame, captured: CapturedValues) => void;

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
