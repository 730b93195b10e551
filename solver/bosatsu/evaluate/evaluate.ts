import type { CheckedPackage } from "../tree/checked.ts";
import type { GlobalRef, TopLevel } from "../tree/core.ts";
import { withoutTypes } from "../tree/expr-children.ts";
import { predef } from "../tree/type.ts";
import type { External, Externals, Fn, Value } from "../tree/value.ts";
import { type Code, createFrameWith, type GlobalCell, nothingCaptured } from "./code.ts";
import { type Constructors, indexConstructors } from "./constructors.ts";
import { asInlinable } from "./inline.ts";
import { asLimit, EvaluationLimit, isStackOverflow } from "./limit.ts";
import { callDeep, forceDeep } from "./machine.ts";
import { createMeter, type MeterOptions, type StepMeter } from "./meter.ts";
import { createNativeDictFunction, isNativeDict } from "./native-dict.ts";
import { resumableFn } from "./resumable.ts";
import {
  type CallableExternal,
  type Global,
  type Inlined,
  type ProgramContext,
  translate,
} from "./translate.ts";
import type { ValueHooks } from "./value-hooks.ts";

/** A program that is ready to run. Both functions may throw `EvaluationLimit`. */
export type Evaluation = {
  /** Returns a top-level value by its unique name, evaluating it on first use. */
  readonly value: (packageName: string, name: string) => Value;
  /** Calls a function. Unlike a direct call, this survives deep recursion. */
  readonly call: (fn: Fn, ...args: readonly Value[]) => Value;
};

export type EvaluateOptions = {
  /**
   * The maximum number of pending calls on the fallback interpreter's stack (machine.ts). Defaults to four million,
   * which take about a gigabyte.
   */
  readonly tasksMax?: number;
  /** Uses the fallback interpreter from the start, instead of only after the JavaScript stack overflows. */
  readonly deep?: boolean | undefined;
  readonly hooks?: ValueHooks | undefined;
} & MeterOptions;

const tasksMaxDefault = 4_000_000;

/**
 * Prepares a checked program to run. The packages must be in dependency order, including the library. Throws if the
 * host lacks a value that a package declares as external.
 */
export function evaluate(
  packages: readonly CheckedPackage[],
  externals: Externals,
  { tasksMax = tasksMaxDefault, deep = false, hooks, ...options }: EvaluateOptions = {},
): Evaluation {
  const meter = createMeter(options);
  const program = loadProgram(packages, externals, { meter, hooks });
  const limiter = createLimiter(meter);
  return {
    value: (packageName, name) =>
      getEntryValue(lookUp(program, { package: packageName, name }), (cell) => {
        try {
          limiter.begin();
          return deep ? forceDeep(cell, tasksMax) : force(cell);
        } catch (thrown) {
          return limiter.retry(thrown, () => forceDeep(cell, tasksMax));
        } finally {
          limiter.end();
        }
      }),
    call: (fn, ...args) => {
      try {
        limiter.begin();
        return deep ? callDeep(fn, args, tasksMax) : fn(...args);
      } catch (thrown) {
        return limiter.retry(thrown, () => callDeep(fn, args, tasksMax));
      } finally {
        limiter.end();
      }
    },
  };
}

function loadProgram(
  packages: readonly CheckedPackage[],
  externals: Externals,
  instrumentation: Pick<Program, "meter" | "hooks">,
): Program {
  assertExternalsPresent(packages, externals);
  const program: Program = {
    globals: new Map(packages.map(({ resolved }) => [resolved.name, new Map()])),
    constructors: indexConstructors(packages),
    ...instrumentation,
  };
  for (const { resolved } of packages) {
    for (const value of resolved.values) {
      const global = createGlobalEntry(value, { program, externals, package: resolved });
      if (global !== undefined) program.globals.get(resolved.name)?.set(value.name, global);
    }
  }
  return program;
}

type Program = {
  readonly globals: ReadonlyMap<string, Map<string, Entry>>;
  readonly constructors: Constructors;
  readonly meter: StepMeter | undefined;
  readonly hooks: ValueHooks | undefined;
};

type Entry = Global & { readonly cell?: GlobalCell };

function assertExternalsPresent(packages: readonly CheckedPackage[], externals: Externals): void {
  const missing = findMissingExternals(packages, externals);
  if (missing.length > 0)
    throw new Error(`no implementation is available for the external ${missing.join(", ")}`);
}

/** Returns the declared externals that the host does not supply, as `Package::name`. */
export function findMissingExternals(
  packages: readonly CheckedPackage[],
  externals: Externals,
): readonly string[] {
  return packages.flatMap(({ resolved }) =>
    resolved.values
      .filter(({ tag, name }) => tag === "external" && !externals.get(resolved.name)?.has(name))
      .map(({ name }) => `${resolved.name}::${name}`),
  );
}

type PackageContext = {
  readonly program: Program;
  readonly externals: Externals;
  readonly package: CheckedPackage["resolved"];
};

/** Returns the entry of a top-level value. An alias shares the entry of its original. */
function createGlobalEntry(value: TopLevel, owner: PackageContext): Entry | undefined {
  const { program, externals } = owner;
  if (value.tag === "external") {
    const external = externals.get(owner.package.name)?.get(value.name);
    return external && { tag: "external", external: toCallable(external) };
  }
  if (value.broken) return undefined;
  const inner = withoutTypes(value.value);
  if (inner.tag === "global") {
    const original = lookUp(program, inner);
    if (original.tag === "value" || original.external.tag === "plain") return original;
  }
  const context = createTranslationContext(owner);
  const cell = newCell(value, { owner, context });
  const code = cellCode(cell, inner.tag === "lambda");
  return {
    tag: "value",
    cell,
    code,
    inlined: createInliner(value, { owner, context }),
  };
}

function toCallable(external: External): CallableExternal {
  return external.tag === "resumable"
    ? { tag: "plain", value: resumableFn(external.start) }
    : external;
}

function createTranslationContext({ program, package: { path } }: PackageContext): ProgramContext {
  return {
    path,
    constructors: program.constructors,
    meter: program.meter,
    hooks: program.hooks,
    global: (ref) => lookUp(program, ref),
  };
}

type DefinitionContext = { readonly owner: PackageContext; readonly context: ProgramContext };
type ValueDefinition = Extract<TopLevel, { tag: "value" }>;

/** Returns a function that decides on first use whether a value can be inlined. */
function createInliner(
  value: ValueDefinition,
  { owner, context }: DefinitionContext,
): () => Inlined | undefined {
  let cache: { readonly inlined: Inlined | undefined } | undefined;
  return () => {
    if (cache === undefined) {
      const isNative = owner.package.name === predef && isNativeDict(value.name);
      const inlinable = isNative ? undefined : asInlinable(value);
      cache = { inlined: inlinable && { ...inlinable, programContext: context } };
    }
    return cache.inlined;
  };
}

function newCell(value: ValueDefinition, { owner, context }: DefinitionContext): GlobalCell {
  const name = { package: owner.package.name, name: value.name };
  let translation: ReturnType<GlobalCell["translation"]> | undefined;
  return {
    ...name,
    value: undefined,
    translation: () => {
      translation ??= translate(value.value, value.recursive ? name : undefined, context);
      return translation;
    },
  };
}

/**
 * Returns code that reads a top-level value. The code is `simple` if the value is a function, since creating a
 * function runs nothing.
 */
function cellCode(cell: GlobalCell, isFunction: boolean): Code {
  const run = () => cell.value ?? force(cell);
  if (!isFunction) return { tag: "global", cell, run };
  return { tag: "simple", run, leaf: { from: "cell", cell } };
}

function force(cell: GlobalCell): Value {
  const { code, frameSize } = cell.translation();
  const evaluatedValue = code.run(createFrameWith(frameSize, []), nothingCaptured);
  const value = findNativeVersion(cell, evaluatedValue) ?? evaluatedValue;
  cell.value = value;
  return value;
}

/** Returns the faster native version of a Predef function, if there is one. */
function findNativeVersion(
  { package: owner, name }: GlobalCell,
  evaluatedValue: Value,
): Value | undefined {
  return owner === predef && typeof evaluatedValue === "function"
    ? createNativeDictFunction(name, evaluatedValue)
    : undefined;
}

function lookUp(program: Program, ref: GlobalRef): Entry {
  const entry = program.globals.get(ref.package)?.get(ref.name);
  if (entry === undefined) throw new Error(`no value ${ref.package}::${ref.name}`);
  return entry;
}

function getEntryValue(entry: Entry, forceCell: (cell: GlobalCell) => Value): Value {
  if (entry.tag === "external") {
    if (entry.external.tag === "plain") return entry.external.value;
    throw new Error("an external that wants to know its place has no value without one");
  }
  const { cell } = entry;
  if (cell === undefined) throw new Error("a top-level value has no cell");
  return cell.value ?? forceCell(cell);
}

type RunLimiter = {
  readonly begin: () => void;
  readonly end: () => void;
  /** Retries on the fallback interpreter after a stack overflow, and rethrows any other error. */
  readonly retry: (thrown: unknown, deep: () => Value) => Value;
};

/**
 * Tracks nested runs, since a host function may evaluate further values. If even the fallback interpreter overflows in
 * a nested run, the outer run must start over. A successful run allocates no closure here, because hosts call small
 * functions very often.
 */
function createLimiter(meter: StepMeter | undefined): RunLimiter {
  let running = 0;
  // The steps of a nested run count toward the outer one.
  const restart = () => {
    if (running === 1) meter?.restart();
  };
  const toReportedError = (thrown: unknown): unknown => {
    if (running > 1 || !isStackOverflow(thrown)) return asLimit(thrown);
    const message = "an expression or an external function call is nested too deeply";
    return new EvaluationLimit(message, { cause: thrown });
  };
  return {
    begin: () => {
      running += 1;
      restart();
    },
    end: () => {
      running -= 1;
    },
    retry: (thrown, deep) => {
      if (!isStackOverflow(thrown)) throw toReportedError(thrown);
      try {
        restart();
        return deep();
      } catch (retryError) {
        throw toReportedError(retryError);
      }
    },
  };
}
