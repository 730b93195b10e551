import type { Value } from "../tree/value.ts";
import {
  type CapturedValues,
  type Closure,
  type Code,
  createConstantCode,
  createFrame,
  createFrameWithArgs,
  emptyCaptures,
  type Frame,
  type Lambda,
  type RunFn,
  requireFilled,
  tailCallSentinel,
} from "./code.ts";
import type { StepMeter } from "./step-meter.ts";

/**
 * Returns code that creates a closure of `lambda`. Captured values are copied, so that a later
 * iteration of a loop cannot change them.
 */
export function createClosureCode(lambda: Lambda, body: Code, meter: StepMeter | undefined): Code {
  lambda.body = body;
  lambda.step = meter?.step;
  lambda.enter = createEntryPoint(lambda);
  const { captures } = lambda;
  const run: RunFn = (frame, outer) => {
    const captured: Value[] = [];
    const closure = createClosure(lambda, captured);
    for (const capture of captures) {
      if (capture.from === "self") captured.push(closure);
      else {
        const from = capture.from === "slot" ? frame : outer;
        captured.push(requireFilled(from[capture.index], capture.index));
      }
    }
    return closure;
  };
  // A closure that captures nothing can be shared.
  if (captures.every(({ from }) => from === "self"))
    return createConstantCode(run([], emptyCaptures));
  return { tag: "simple", run };
}

/** Returns a JavaScript function of the lambda's arity. One and two parameters are special-cased for speed. */
function createClosure(lambda: Lambda, captured: CapturedValues): Closure {
  const { enter } = lambda;
  const closure = { lambda, captured };
  switch (lambda.arity) {
    case 1: {
      const fn = (a: Value) => {
        const frame = createFrame(lambda.frameSize);
        frame[0] = a;
        return enter(frame, captured);
      };
      fn.closure = closure;
      return fn;
    }
    case 2: {
      const fn = (a: Value, b: Value) => {
        const frame = createFrame(lambda.frameSize);
        frame[0] = a;
        frame[1] = b;
        return enter(frame, captured);
      };
      fn.closure = closure;
      return fn;
    }
    default: {
      const fn = (...args: Value[]) => enter(createFrameWithArgs(lambda.frameSize, args), captured);
      fn.closure = closure;
      return fn;
    }
  }
}

/**
 * Returns a lambda's entry point: its body, wrapped as needed to count steps, to loop on self tail calls, and to run
 * the prologue first.
 */
function createEntryPoint(lambda: Lambda): RunFn {
  const countedBody = withStepCounting(lambda.body.run, lambda.step);
  const body = lambda.hasSelfTailCall ? withTailCallLoop(countedBody) : countedBody;
  const { prologue } = lambda;
  if (prologue.length === 0) return body;
  return (frame, captured) => {
    runPrologue(lambda, frame, captured);
    return body(frame, captured);
  };
}

function withStepCounting(body: RunFn, step: (() => void) | undefined): RunFn {
  if (step === undefined) return body;
  return (frame, captured) => {
    step();
    return body(frame, captured);
  };
}

/**
 * A loop copies its frame after this many iterations, because writes into an old object cost the
 * garbage collector extra work.
 */
const iterationsMax = 1024;

/** Repeats the body for as long as it returns `tailCallSentinel`, which marks a self tail call. */
function withTailCallLoop(body: RunFn): RunFn {
  return (initialFrame, captured) => {
    let frame = initialFrame;
    for (let iteration = 1; ; iteration += 1) {
      const result = body(frame, captured);
      if (result !== tailCallSentinel) return result;
      if (iteration % iterationsMax === 0) frame = frame.slice();
    }
  };
}

/** Copies the captured values that `lambda.prologue` lists into their slots of the frame. */
export function runPrologue(lambda: Lambda, frame: Frame, captured: CapturedValues): void {
  for (const { slot, capture } of lambda.prologue) frame[slot] = captured[capture];
}
