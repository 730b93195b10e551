import type { Result } from "../../tree/result.ts";
import type { External, Fn, Opaque, Value } from "../../tree/value.ts";
import { unit } from "../../tree/value.ts";
import { asData, getField } from "../data.ts";
import { asFnArgument, asOpaque, defineExternals, requireArgument } from "./arguments.ts";

/** A description of effects. Nothing happens until `runProg` runs it. */
export type Prog = Opaque & { readonly opaque: "Prog" } & (
    | { readonly tag: "pure" | "raise"; readonly value: Value }
    | { readonly tag: "flat_map" | "recover"; readonly first: Prog; readonly fn: Fn }
    | { readonly tag: "apply_fix"; readonly argument: Value; readonly fn: Fn }
    | { readonly tag: "effect"; readonly run: Effect }
  );

/** A primitive effect, which is performed by JavaScript code with access to the standard streams. */
export type Effect = (host: ProgHost, call: CallFn) => ProgOutcome;

export type CallFn = (fn: Fn, ...args: readonly Value[]) => Value;

export type ProgOutcome = Result<Value, Value>;

/** The standard streams, which are a program's only input and output. */
export type ProgHost = {
  readonly write: (stream: "stdout" | "stderr", bytes: Uint8Array) => void;
  /** Reads between 1 and `max` bytes, or none at the end of input. */
  readonly read: (max: number) => Uint8Array;
};

export function createEffect(run: Effect): Prog {
  return { opaque: "Prog", tag: "effect", run };
}

function asProg(value: Value | undefined): Prog {
  return asOpaque<Prog>(value, "Prog");
}

/** A mutable variable created by `new_var`. It belongs to the run that created it. */
type Var = Opaque & { readonly opaque: "Var"; value: Value };

function asVar(value: Value | undefined): Var {
  return asOpaque<Var>(value, "Var");
}

export function succeed(value: Value): ProgOutcome {
  return { ok: true, value };
}

function applyFix(argument: Value, fn: Fn): Prog {
  return { opaque: "Prog", tag: "apply_fix", argument, fn };
}

/** The native functions of Bosatsu/Prog. */
export const progExternals: ReadonlyMap<string, External> = defineExternals({
  pure: (value: Value): Prog => ({ opaque: "Prog", tag: "pure", value: requireArgument(value) }),
  raise_error: (value: Value): Prog => ({
    opaque: "Prog",
    tag: "raise",
    value: requireArgument(value),
  }),
  flat_map: (prog: Value, fn: Value): Prog => {
    return { opaque: "Prog", tag: "flat_map", first: asProg(prog), fn: asFnArgument(fn) };
  },
  recover: (prog: Value, fn: Value): Prog => {
    return { opaque: "Prog", tag: "recover", first: asProg(prog), fn: asFnArgument(fn) };
  },
  apply_fix: (argument: Value, fn: Value) => applyFix(requireArgument(argument), asFnArgument(fn)),
  observe: () => createEffect(() => succeed(unit)),
  new_var: (value: Value) => createEffect(() => succeed(createVar(requireArgument(value)))),
  get: (cell: Value) => createEffect(() => succeed(asVar(cell).value)),
  set: (cell: Value, value: Value) =>
    createEffect(() => {
      asVar(cell).value = requireArgument(value);
      return succeed(unit);
    }),
  swap: (cell: Value, value: Value) =>
    createEffect(() => {
      const before = asVar(cell).value;
      asVar(cell).value = requireArgument(value);
      return succeed(before);
    }),
  update: (cell: Value, fn: Value) =>
    createEffect((_, call) => {
      const pair = asData(call(asFnArgument(fn), asVar(cell).value));
      asVar(cell).value = getField(pair, 1);
      return succeed(getField(pair, 2));
    }),
});

function createVar(value: Value): Var {
  return { opaque: "Var", value };
}

/** A pending continuation or error handler. */
type PendingHandler = { readonly handles: "result" | "error"; readonly fn: Fn };

/** Runs a `Prog` on an explicit stack, so that it may nest to any depth. `call` is `Evaluation.call`. */
export function runProg(program: Value, host: ProgHost, call: CallFn): ProgOutcome {
  const pending: PendingHandler[] = [];
  let current = asProg(program);
  for (;;) {
    const outcome = runStep(current, pending, { host, call });
    if ("opaque" in outcome) {
      current = outcome;
      continue;
    }
    const next = popHandler(outcome.ok ? "result" : "error", pending);
    if (next === undefined) return outcome;
    current = asProg(call(next, outcome.ok ? outcome.value : outcome.error));
  }
}

/** Runs one step of a program, and returns either the next program or the outcome. */
function runStep(
  current: Prog,
  pending: PendingHandler[],
  { host, call }: { readonly host: ProgHost; readonly call: CallFn },
): Prog | ProgOutcome {
  switch (current.tag) {
    case "pure":
      return succeed(current.value);
    case "raise":
      return { ok: false, error: current.value };
    case "flat_map":
      pending.push({ handles: "result", fn: current.fn });
      return current.first;
    case "recover":
      pending.push({ handles: "error", fn: current.fn });
      return current.first;
    case "apply_fix": {
      const { fn, argument } = current;
      const recurse: Fn = (value: Value) => applyFix(value, fn);
      return asProg(call(asFnArgument(call(fn, recurse)), argument));
    }
    case "effect":
      return current.run(host, call);
  }
}

function popHandler(kind: PendingHandler["handles"], pending: PendingHandler[]): Fn | undefined {
  for (let each = pending.pop(); each !== undefined; each = pending.pop()) {
    if (each.handles === kind) return each.fn;
  }
  return undefined;
}
