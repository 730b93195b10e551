import type { Value } from "../tree/value.ts";
import {
  again,
  type Captured,
  type Closure,
  type Code,
  constantCode,
  createFrameWith,
  type Frame,
  type Lambda,
  newFrame,
  nothingCaptured,
  type Run,
  requireFilled,
} from "./code.ts";
import type { StepMeter } from "./meter.ts";

/**
 * Returns code that creates a closure of `lambda`. Captured values are copied, so that a later
 * iteration of a loop cannot change them.
 */
export function functionCode(lambda: Lambda, body: Code, meter: StepMeter | undefined): Code {
  lambda.body = body;
  lambda.step = meter?.step;
  lambda.enter = createEntryPoint(lambda);
  const { captures } = lambda;
  const run: Run = (frame, outer) => {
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
  if (captures.every(({ from }) => from === "self")) return constantCode(run([], nothingCaptured));
  return { tag: "simple", run };
}

/** Returns a JavaScript function of the lambda's arity. One and two parameters are special-cased for speed. */
function createClosure(lambda: Lambda, captured: Captured): Closure {
  const { enter } = lambda;
  const closure = { lambda, captured };
  switch (lambda.arity) {
    case 1: {
      const fn = (a: Value) => {
        const frame = newFrame(lambda.frameSize);
        frame[0] = a;
        return enter(frame, captured);
      };
      fn.closure = closure;
      return fn;
    }
    case 2: {
      const fn = (a: Value, b: Value) => {
        const frame = newFrame(lambda.frameSize);
        frame[0] = a;
        frame[1] = b;
        return enter(frame, captured);
      };
      fn.closure = closure;
      return fn;
    }
    default: {
      const fn = (...args: Value[]) => enter(createFrameWith(lambda.frameSize, args), captured);
      fn.closure = closure;
      return fn;
    }
  }
}

/** Returns a lambda's entry point, with step counting, looping and a prologue where needed. */
function createEntryPoint(lambda: Lambda): Run {
  const countedBody = withStepCounting(lambda.body.run, lambda.step);
  const body = lambda.loops ? withTailCallLoop(countedBody) : countedBody;
  const { prologue } = lambda;
  if (prologue.length === 0) return body;
  return (frame, captured) => {
    enterPrologue(lambda, frame, captured);
    return body(frame, captured);
  };
}

function withStepCounting(body: Run, step: (() => void) | undefined): Run {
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

/** Repeats the body for as long as it returns `again`, which marks a self tail call. */
function withTailCallLoop(body: Run): Run {
  return (initialFrame, captured) => {
    let frame = initialFrame;
    for (let iteration = 1; ; iteration += 1) {
      const result = body(frame, captured);
      if (result !== again) return result;
      if (iteration % iterationsMax === 0) frame = frame.slice();
    }
  };
}

export function enterPrologue(lambda: Lambda, frame: Frame, captured: Captured): void {
  for (const { slot, capture } of lambda.prologue) frame[slot] = captured[capture];
}
