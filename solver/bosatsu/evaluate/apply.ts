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

/** Returns code that calls a function of the program, or one that is not known before it runs. */
export function applyCode(fn: Code, args: readonly Code[]): Code {
  return {
    tag: "apply",
    fn: toPart(fn),
    parts: args.map(toPart),
    run: applyRun(fn, args.map(toOperand)),
  };
}

/** Returns code in which the running function calls itself, reusing its captured values. */
export function applySelfCode(fn: Code, lambda: Lambda, args: readonly Code[]): Code {
  const pass = createArgumentPasser(args.map(toOperand));
  const run: Run = (frame, captured) => {
    const inner = newFrame(lambda.frameSize);
    pass(inner, frame, captured);
    return lambda.enter(inner, captured);
  };
  return { tag: "apply", fn: toPart(fn), parts: args.map(toPart), run };
}

function applyRun(fn: Code, args: readonly Operand[]): Run {
  const of = toOperand(fn);
  const [a, b, c] = args;
  if (a === undefined) return (frame, captured) => asFn(readOperand(of, frame, captured))();
  if (getLeaf(fn)?.from === "cell") {
    if (b === undefined) return enterOne(of, a);
    if (c === undefined) return enterTwo(of, a, b);
    return enterMany(of, args);
  }
  if (b === undefined) return applyOne(of, a);
  if (c === undefined) return applyTwo(of, a, b);
  return applyMany(of, args);
}

/** Calls a top-level function of one argument, and caches its closure after the first call. */
function enterOne(of: Operand, a: Operand): Run {
  const step = matchIncrement(a);
  if (step !== undefined) return enterStep(of, a, step);
  let known: Closure["closure"] | undefined;
  return (frame, captured) => {
    const first = readOperand(a, frame, captured);
    if (known === undefined) {
      const fn = asFn(readOperand(of, frame, captured));
      if (!isClosure(fn)) return fn(first);
      known = fn.closure;
    }
    const { lambda, captured: held } = known;
    const inner = newFrame(lambda.frameSize);
    inner[0] = first;
    return lambda.enter(inner, held);
  };
}

/** Specializes `enterOne` for an argument such as `n - 1`. */
function enterStep(of: Operand, a: Operand, { slot, by }: Stepped): Run {
  let known: Closure["closure"] | undefined;
  return (frame, captured) => {
    const from = frame[slot];
    let first: Value | undefined = typeof from === "number" ? from + by : undefined;
    if (typeof first !== "number" || !isSafe(first)) first = a.run(frame, captured);
    if (known === undefined) {
      const fn = asFn(readOperand(of, frame, captured));
      if (!isClosure(fn)) return fn(first);
      known = fn.closure;
    }
    const { lambda, captured: held } = known;
    const inner = newFrame(lambda.frameSize);
    inner[0] = first;
    return lambda.enter(inner, held);
  };
}

type Stepped = NonNullable<ReturnType<typeof matchIncrement>>;

function enterTwo(of: Operand, a: Operand, b: Operand): Run {
  let host: Fn | undefined;
  let known: Closure["closure"] | undefined;
  return (frame, captured) => {
    const first = readOperand(a, frame, captured);
    const second = readOperand(b, frame, captured);
    if (host !== undefined) return host(first, second);
    if (known === undefined) {
      const fn = asFn(readOperand(of, frame, captured));
      if (!isClosure(fn)) {
        host = fn;
        return host(first, second);
      }
      known = fn.closure;
    }
    const { lambda, captured: held } = known;
    const inner = newFrame(lambda.frameSize);
    inner[0] = first;
    inner[1] = second;
    return lambda.enter(inner, held);
  };
}

function enterMany(of: Operand, args: readonly Operand[]): Run {
  const pass = createArgumentPasser(args);
  const ask = createHostCaller(args);
  let host: Fn | undefined;
  let known: Closure["closure"] | undefined;
  return (frame, captured) => {
    if (host !== undefined) return ask(host, frame, captured);
    if (known === undefined) {
      const fn = asFn(readOperand(of, frame, captured));
      if (!isClosure(fn)) {
        host = fn;
        return ask(host, frame, captured);
      }
      known = fn.closure;
    }
    const { lambda, captured: held } = known;
    const inner = newFrame(lambda.frameSize);
    pass(inner, frame, captured);
    return lambda.enter(inner, held);
  };
}

function applyOne(of: Operand, a: Operand): Run {
  return (frame, captured) => {
    const fn = asFn(readOperand(of, frame, captured));
    const first = readOperand(a, frame, captured);
    if (!isClosure(fn)) return fn(first);
    const { lambda, captured: held } = fn.closure;
    const inner = newFrame(lambda.frameSize);
    inner[0] = first;
    return lambda.enter(inner, held);
  };
}

function applyTwo(of: Operand, a: Operand, b: Operand): Run {
  return (frame, captured) => {
    const fn = asFn(readOperand(of, frame, captured));
    const first = readOperand(a, frame, captured);
    const second = readOperand(b, frame, captured);
    if (!isClosure(fn)) return fn(first, second);
    const { lambda, captured: held } = fn.closure;
    const inner = newFrame(lambda.frameSize);
    inner[0] = first;
    inner[1] = second;
    return lambda.enter(inner, held);
  };
}

function applyMany(of: Operand, args: readonly Operand[]): Run {
  const pass = createArgumentPasser(args);
  const ask = createHostCaller(args);
  return (frame, captured) => {
    const fn = asFn(readOperand(of, frame, captured));
    if (!isClosure(fn)) return ask(fn, frame, captured);
    const { lambda, captured: held } = fn.closure;
    const inner = newFrame(lambda.frameSize);
    pass(inner, frame, captured);
    return lambda.enter(inner, held);
  };
}

type HostCaller = (host: Fn, frame: Frame, captured: Captured) => Value;

/** Calls a host's function. */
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

type ArgumentPasser = (inner: Frame, frame: Frame, captured: Captured) => void;

/** Fills the parameters of a call. */
function createArgumentPasser(args: readonly Operand[]): ArgumentPasser {
  const [a, b, c, d] = args;
  if (a && b && c && args.length === 3) {
    return (inner, frame, captured) => {
      inner[0] = readOperand(a, frame, captured);
      inner[1] = readOperand(b, frame, captured);
      inner[2] = readOperand(c, frame, captured);
    };
  }
  if (a && b && c && d && args.length === 4) {
    return (inner, frame, captured) => {
      inner[0] = readOperand(a, frame, captured);
      inner[1] = readOperand(b, frame, captured);
      inner[2] = readOperand(c, frame, captured);
      inner[3] = readOperand(d, frame, captured);
    };
  }
  return (inner, frame, captured) => {
    let at = 0;
    for (const arg of args) {
      inner[at] = readOperand(arg, frame, captured);
      at += 1;
    }
  };
}
