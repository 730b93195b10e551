import type { CheckedPackage } from "../tree/checked.ts";
import type {
  ConstructorRef,
  CoreBranch,
  CoreListItem,
  CorePattern,
  CoreStringPart,
  Expr,
  Guard,
  Local,
  LocalId,
} from "../tree/core.ts";
import type { Externals, Value } from "../tree/value.ts";
import { asFn } from "./code.ts";
import { isData, listToArray, toList } from "./data.ts";
import { fromBigInt } from "./int.ts";

// A naive interpreter: the oracle with which tests compare the evaluator.

/**
 * Interprets the core tree directly: one environment per scope, every pattern match tried in order, and no preparation
 * or caching except of top-level values. It shares only Predef's native functions with the evaluator under test.
 */
export function interpretNaively(
  packages: readonly CheckedPackage[],
  externals: Externals,
): (packageName: string, name: string) => Value {
  const cache = new Map<string, Value>();
  const global: Context["global"] = (packageName, name) => {
    const key = `${packageName}::${name}`;
    const value = cache.get(key) ?? evaluateTopLevel(packageName, name);
    cache.set(key, value);
    return value;
  };
  const constructors = packages
    .flatMap(({ resolved }) => resolved.types)
    .flatMap(({ body }) => (body.tag === "data" ? body.constructors : []));
  const context: Context = {
    global,
    constructor: (ref) =>
      requireDefined(
        constructors.find((each) => each.package === ref.package && each.name === ref.name),
      ),
  };
  function evaluateTopLevel(packageName: string, name: string): Value {
    const external = externals.get(packageName)?.get(name);
    if (external?.tag === "plain") return external.value;
    const owner = packages.find(({ resolved }) => resolved.name === packageName);
    const declared = owner?.resolved.values.find((each) => each.name === name);
    if (declared?.tag !== "value") throw new Error(`no value ${packageName}::${name}`);
    return evaluateExpr(declared.value, new Map(), context);
  }
  return global;
}

type Env = ReadonlyMap<LocalId, Value>;

type Context = {
  readonly global: (packageName: string, name: string) => Value;
  readonly constructor: (ref: ConstructorRef) => {
    readonly index: number;
    readonly typeName: string;
    readonly fields: readonly unknown[];
  };
};

function evaluateExpr(expr: Expr, env: Env, context: Context): Value {
  const evaluateChild = (inner: Expr) => evaluateExpr(inner, env, context);
  switch (expr.tag) {
    case "local":
      return requireDefined(env.get(expr.id));
    case "global":
      return context.global(expr.package, expr.name);
    case "literal":
      return expr.literal.tag === "int" ? fromBigInt(expr.literal.value) : expr.literal.value;
    case "constructor": {
      const { index, typeName, fields } = context.constructor(expr.ref);
      if (typeName === "Bool") return index === 1;
      return fields.length === 0 ? [index] : (...args) => [index, ...args];
    }
    case "lambda":
      return (...args) => {
        const inner = expr.params.map(
          ({ local }, index) => [local.id, requireDefined(args[index])] as const,
        );
        return evaluateExpr(expr.body, new Map([...env, ...inner]), context);
      };
    case "apply":
      return asFn(evaluateChild(expr.fn))(...expr.args.map(evaluateChild));
    case "block": {
      const inner = new Map(env);
      for (const { local, value } of expr.bindings) {
        inner.set(local.id, evaluateExpr(value, inner, context));
      }
      return evaluateExpr(expr.body, inner, context);
    }
    case "list":
      return toList(
        expr.items.flatMap(({ tag, value }) =>
          tag === "item" ? [evaluateChild(value)] : listToArray(evaluateChild(value)),
        ),
      );
    case "match":
      return evaluateMatch(expr.branches, evaluateChild(expr.scrutinee), { env, context });
    case "annotate":
      return evaluateChild(expr.value);
    case "generic":
      return evaluateChild(expr.body);
  }
}

type MatchContext = { readonly env: Env; readonly context: Context };

function evaluateMatch(
  branches: readonly CoreBranch[],
  value: Value,
  matchContext: MatchContext,
): Value {
  const { context } = matchContext;
  for (const { pattern, guard, body } of branches) {
    const env = takeFirst(matchBranch(pattern, guard, value, matchContext));
    if (env !== undefined) return evaluateExpr(body, env, context);
  }
  throw new Error("no branch fits");
}

/**
 * Yields the environment of each match of a branch that passes its guard. A pattern that starts with a glob (such as
 * `*xs`) has one match for each length of that glob.
 */
function* matchBranch(
  pattern: CorePattern,
  guard: Guard | undefined,
  value: Value,
  matchContext: MatchContext,
): Generator<Env> {
  if (pattern.tag === "union") {
    for (const each of pattern.alternatives) yield* matchBranch(each, guard, value, matchContext);
    return;
  }
  const matches = guard === undefined ? undefined : searchPattern(pattern, value, matchContext);
  for (const env of matches ?? matchPattern(pattern, value, matchContext)) {
    yield* applyGuard(guard, { ...matchContext, env });
  }
}

function* applyGuard(guard: Guard | undefined, matchContext: MatchContext): Generator<Env> {
  const { env, context } = matchContext;
  if (guard === undefined) yield env;
  else if (guard.tag === "matches") {
    const value = evaluateExpr(guard.value, env, context);
    yield* matchBranch(guard.pattern, guard.guard, value, matchContext);
  } else if (evaluateExpr(guard.condition, env, context) === true) yield env;
}

function searchPattern(
  pattern: CorePattern,
  value: Value,
  matchContext: MatchContext,
): Env[] | undefined {
  const [items, values] = toSequence(pattern, value, matchContext);
  const [glob, ...rest] = items;
  if (glob?.isGlob !== true || !rest.some((each) => each.isGlob)) return undefined;
  // In a list, `*_, _` is equivalent to `_, *_`. That pattern starts with an item, so it has only one match.
  if (glob.local === undefined && rest[0]?.isAny === true && pattern.tag === "list")
    return undefined;
  return values.flatMap((_, size) => {
    const after = {
      ...matchContext,
      env: withBinding(matchContext.env, glob.local, glob.join(values.slice(0, size))),
    };
    return takeFirst(matchParts(rest, values.slice(size), after)) ?? [];
  });
}

/** Yields every match. Each alternative of a union is tried, but a sequence with globs yields only its first match. */
function* matchPattern(
  pattern: CorePattern,
  value: Value,
  matchContext: MatchContext,
): Generator<Env> {
  const { env, context } = matchContext;
  switch (pattern.tag) {
    case "wildcard":
      yield env;
      break;
    case "bind":
      yield withBinding(env, pattern.local, value);
      break;
    case "literal":
      if (value === evaluateExpr(pattern, env, context)) yield env;
      break;
    case "constructor": {
      const { index, typeName } = context.constructor(pattern.ref);
      if (typeName === "Bool" ? value !== (index === 1) : !isData(value) || value[0] !== index)
        break;
      const fields = isData(value) ? value.slice(1) : [];
      yield* matchParts(pattern.args.map(createItemPart), fields, matchContext);
      break;
    }
    case "list":
    case "string":
      yield* matchSequence(pattern, value, matchContext);
      break;
    case "as":
      yield* matchPattern(pattern.pattern, value, {
        ...matchContext,
        env: withBinding(env, pattern.local, value),
      });
      break;
    case "union":
      for (const each of pattern.alternatives) yield* matchPattern(each, value, matchContext);
      break;
    case "annotated":
      yield* matchPattern(pattern.pattern, value, matchContext);
      break;
  }
}

function* matchSequence(
  pattern: CorePattern,
  value: Value,
  matchContext: MatchContext,
): Generator<Env> {
  const [parts, values] = toSequence(pattern, value, matchContext);
  const matches = matchParts(parts, values, matchContext);
  const glob = parts.findIndex((part) => part.isGlob);
  if (glob === -1 || glob === parts.length - 1) {
    yield* matches;
  } else {
    const firstMatch = takeFirst(matches);
    if (firstMatch !== undefined) yield firstMatch;
  }
}

type SequencePart = {
  readonly isGlob: boolean;
  readonly isAny: boolean;
  readonly local: Local | undefined;
  readonly join: (values: readonly Value[]) => Value;
  readonly match: (value: Value, matchContext: MatchContext) => Generator<Env>;
};

function* matchParts(
  parts: readonly SequencePart[],
  values: readonly Value[],
  matchContext: MatchContext,
): Generator<Env> {
  const [part, ...rest] = parts;
  const [value, ...others] = values;
  if (part === undefined) {
    if (value === undefined) yield matchContext.env;
  } else if (part.isGlob) {
    for (let size = 0; size <= values.length; size += 1) {
      const env = withBinding(matchContext.env, part.local, part.join(values.slice(0, size)));
      yield* matchParts(rest, values.slice(size), { ...matchContext, env });
    }
  } else if (value !== undefined) {
    for (const env of part.match(value, matchContext))
      yield* matchParts(rest, others, { ...matchContext, env });
  }
}

/** Splits a list or string into its items or characters, and the pattern into the parts that match them. */
function toSequence(
  pattern: CorePattern,
  value: Value,
  matchContext: MatchContext,
): [SequencePart[], Value[]] {
  if (pattern.tag === "list") return [pattern.items.map(createListPart), listToArray(value)];
  if (pattern.tag === "string") return [pattern.parts.flatMap(createTextParts), [...String(value)]];
  return pattern.tag === "annotated" ? toSequence(pattern.pattern, value, matchContext) : [[], []];
}

function createItemPart(pattern: CorePattern): SequencePart {
  const isAny = pattern.tag === "wildcard";
  const matchItem: SequencePart["match"] = (value, matchContext) =>
    matchPattern(pattern, value, matchContext);
  return {
    isGlob: false,
    isAny,
    local: undefined,
    join: (values) => toList(values),
    match: matchItem,
  };
}

function createListPart(item: CoreListItem): SequencePart {
  if (item.tag === "item") return createItemPart(item.pattern);
  return { ...createAnyPart(item.local), isGlob: true, join: (values) => toList(values) };
}

function createTextParts(part: CoreStringPart): SequencePart[] {
  if (part.tag !== "text") return [{ ...createAnyPart(part.local), isGlob: part.tag === "glob" }];
  return [...part.text].map((character) => ({
    ...createAnyPart(undefined),
    match: function* (value, { env }) {
      if (value === character) yield env;
    },
  }));
}

function createAnyPart(local: Local | undefined): SequencePart {
  return {
    isGlob: false,
    isAny: local === undefined,
    local,
    join: (values) => values.join(""),
    match: function* (value, { env }) {
      yield withBinding(env, local, value);
    },
  };
}

function withBinding(env: Env, local: Local | undefined, value: Value): Env {
  return local === undefined ? env : new Map([...env, [local.id, value]]);
}

function takeFirst<Item>(items: Generator<Item>): Item | undefined {
  for (const item of items) return item;
  return undefined;
}

function requireDefined<Item>(item: Item | undefined): Item {
  if (item === undefined) throw new Error("not found");
  return item;
}
