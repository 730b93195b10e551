import type {
  CoreBranch,
  CorePattern,
  Expr,
  ExprOf,
  Guard,
  Local,
  LocalId,
  Parameter,
} from "../../tree/core.ts";
import { withoutTypes } from "../../tree/expr-children.ts";
import { getPatternLocals } from "../../tree/pattern-children.ts";
import { predef, sameName } from "../../tree/type.ts";
import type { Walk } from "../deep-walk.ts";
import { checkRecursiveCall, checkSelfReference } from "./call.ts";
import { concludeDefinition } from "./conclusion.ts";
import { findContinuations, getStage, learnStages } from "./continuation.ts";
import { enterRecursion, targetColumns } from "./header.ts";
import type {
  Definition,
  Recursion,
  RecursionContext,
  RecursionScope,
  RecursionTarget,
  Self,
} from "./scope.ts";
import { createSizeContext, findMentionedDefinition, getInnermostDefinition } from "./scope.ts";
import type { Size, SizeContext } from "./structural.ts";
import {
  commonCase,
  commonSizes,
  getPatternSizes,
  getRelativeSize,
  matchedConstructor,
} from "./structural.ts";

/** Walks an expression for the termination check: checks recursive calls, and records the sizes of names. */
export function* visit(context: RecursionContext, expr: Expr, scope: RecursionScope): Walk {
  switch (expr.tag) {
    case "local":
    case "global":
      checkSelfReference(scope, expr);
      return;
    case "constructor":
    case "literal":
      return;
    case "annotate":
    case "generic":
      yield visit(context, withoutTypes(expr), scope);
      return;
    case "lambda":
      checkShadows(
        context,
        scope,
        expr.params.map(({ local }) => local),
      );
      yield visit(context, expr.body, { ...scope, tail: false });
      return;
    case "list":
      for (const { value } of expr.items) yield visit(context, value, { ...scope, tail: false });
      return;
    case "block":
      yield visitBlock(context, expr, scope);
      return;
    case "apply":
      yield visitApply(context, expr, scope);
      return;
    case "match":
      yield visitMatch(context, expr, scope);
      return;
  }
}

// Definitions

/** Checks a def, at the top level or inside another. */
export function* visitDefinition(
  context: RecursionContext,
  { written, self, value }: { readonly written: string; readonly self: Self; readonly value: Expr },
  scope: RecursionScope,
): Walk {
  const { groups, matches, body } = splitDefinition(value);
  const definition: Definition = {
    written,
    self,
    groups,
    recursion: undefined,
    references: [],
    failed: false,
  };
  const inner: RecursionScope = {
    definitions: [...scope.definitions, definition],
    tail: true,
    cases: undefined,
    path: scope.path,
  };
  const params = groups.flatMap((group) => group.map(({ local }) => local));
  checkShadows(context, inner, [...params, ...matches.flatMap(getPatternLocals)]);
  yield visit(context, body, inner);
  concludeDefinition(context, definition);
}

type DefinitionParts = {
  readonly groups: readonly (readonly Parameter[])[];
  /** The patterns that parameters are matched with. */
  readonly matches: readonly CorePattern[];
  readonly body: Expr;
};

/** Splits a def into its parameter groups and its body. */
function splitDefinition(value: Expr): DefinitionParts {
  const groups: (readonly Parameter[])[] = [];
  const matches: CorePattern[] = [];
  let body = value.tag === "generic" ? value.body : value;
  for (;;) {
    const [only] = body.tag === "match" && body.origin === "parameter" ? body.branches : [];
    if (body.tag === "lambda") {
      groups.push(body.params);
      body = body.body;
    } else if (only !== undefined && groups.length > 0) {
      matches.push(only.pattern);
      body = only.body;
    } else {
      return { groups, matches, body };
    }
  }
}

function* visitBlock(
  context: RecursionContext,
  block: ExprOf<"block">,
  scope: RecursionScope,
): Walk {
  for (const { local, value, def, region } of block.bindings) {
    checkShadows(context, scope, [{ ...local, region }]);
    if (def) {
      const self: Self = { tag: "local", id: local.id };
      yield visitDefinition(context, { written: local.name, self, value }, scope);
    } else {
      yield visit(context, value, { ...scope, tail: false });
      learn(context, scope, value, { tag: "bind", local, region });
    }
  }
  yield visit(context, block.body, scope);
}

/** Reports locals that shadow an enclosing def. */
function checkShadows(
  context: RecursionContext,
  scope: RecursionScope,
  locals: readonly Local[],
): void {
  for (const { name, region } of locals) {
    for (const definition of scope.definitions) {
      if (definition.written !== name) continue;
      definition.failed = true;
      context.report(region, { code: "IllegalShadow", def: name });
    }
  }
}

// Calls

function* visitApply(context: RecursionContext, apply: Apply, scope: RecursionScope): Walk {
  const inside: RecursionScope = { ...scope, tail: false };
  const { head, calls } = uncurry(apply);
  const definition = findMentionedDefinition(scope, head);
  if (definition !== undefined) {
    const groups = calls.map(({ args }) => args);
    checkRecursiveCall(context, scope, { definition, groups, region: apply.region });
    for (const arg of groups.flat()) yield visit(context, arg, inside);
    return;
  }
  yield visit(context, head, inside);
  for (const call of calls) {
    learnBinder(context, scope, call);
    const continued = markContinuationArguments(scope, call);
    for (const [index, arg] of call.args.entries()) {
      if (continued.has(index)) checkSelfReference(scope, arg, continued.get(index));
      else yield visit(context, arg, inside);
    }
  }
}

type Apply = ExprOf<"apply">;

/** Splits `f(a)(b)` into `f` and the two calls, the inner one first. */
function uncurry(apply: Apply): { readonly head: Expr; readonly calls: readonly Apply[] } {
  const calls: Apply[] = [];
  let head: Expr = apply;
  while (head.tag === "apply") {
    calls.push(head);
    head = withoutTypes(head.fn);
  }
  return { head, calls: calls.reverse() };
}

/** `flat_map(e, x -> ...)` gives its lambda what `e` holds. */
function learnBinder(context: RecursionContext, scope: RecursionScope, { fn, args }: Apply): void {
  const [value, binder] = args;
  if (value === undefined || binder === undefined || !context.trusted.isBind(fn)) return;
  const lambda = withoutTypes(binder);
  const [param] = lambda.tag === "lambda" ? lambda.params : [];
  if (param === undefined) return;
  for (const [target, question] of getSizeContexts(context, scope)) {
    if (getRelativeSize(question, value) !== undefined) target.sizes.set(param.local.id, "smaller");
  }
}

/**
 * Handles a call of a function from a field. Marks the parameters of lambda arguments as smaller, and
 * returns the arguments that are the def itself, each with its parameters that get smaller.
 */
function markContinuationArguments(
  scope: RecursionScope,
  apply: Apply,
): ReadonlyMap<number, readonly boolean[]> {
  const definition = getInnermostDefinition(scope);
  const [target, another] = definition?.recursion?.targets ?? [];
  if (target === undefined || another !== undefined || scope.cases === undefined) return new Map();
  const mentions = new Map<number, readonly boolean[]>();
  const smaller = findContinuations(target.stages, target.type, apply) ?? [];
  for (const [index, arg] of apply.args.entries()) {
    const params = smaller[index] ?? [];
    if (findMentionedDefinition(scope, arg) === definition && params.includes(true))
      mentions.set(index, params);
    else learnContinuation(target, arg, params);
  }
  return mentions;
}

function learnContinuation(
  { stages }: RecursionTarget,
  arg: Expr,
  smaller: readonly boolean[],
): void {
  const lambda = withoutTypes(arg);
  if (lambda.tag !== "lambda" || lambda.params.length !== smaller.length) return;
  for (const [at, { local }] of lambda.params.entries()) {
    if (smaller[at] === true) stages.sizes.set(local.id, "smaller");
  }
}

// Matches

function* visitMatch(
  context: RecursionContext,
  match: ExprOf<"match">,
  scope: RecursionScope,
): Walk {
  const { origin, scrutinee, branches } = match;
  const entered =
    origin === "recur" || origin === "loop"
      ? enterRecursion(context, scope, match, origin)
      : undefined;
  if (entered === undefined) yield visit(context, scrutinee, { ...scope, tail: false });
  for (const [index, branch] of branches.entries()) {
    checkShadows(context, scope, getPatternLocals(branch.pattern));
    const inside: RecursionScope =
      entered === undefined
        ? scope
        : { ...scope, cases: learnTargets(context, entered.recursion, branch) };
    if (entered === undefined) learn(context, scope, scrutinee, branch.pattern);
    const at = (inGuard: boolean): RecursionScope => ({
      ...inside,
      path: { step: { match, branch: index, inGuard }, outer: scope.path },
    });
    yield visitGuard(context, branch.guard, { ...at(true), tail: false });
    yield visit(context, branch.body, at(false));
  }
}

function* visitGuard(
  context: RecursionContext,
  guard: Guard | undefined,
  scope: RecursionScope,
): Walk {
  if (guard === undefined) return;
  if (guard.tag === "condition") {
    yield visit(context, guard.condition, scope);
    return;
  }
  yield visit(context, guard.value, scope);
  checkShadows(context, scope, getPatternLocals(guard.pattern));
  learn(context, scope, guard.value, guard.pattern);
  yield visitGuard(context, guard.guard, scope);
}

/** Records the sizes of the names in a `recur` branch, and returns each target's constructor. */
function learnTargets(
  { declared }: RecursionContext,
  recursion: Recursion,
  { pattern }: CoreBranch,
): RecursionScope["cases"] {
  const alternatives = targetColumns(recursion, pattern);
  return recursion.targets.map((target, at) => {
    const column = alternatives.map((columns) => columns[at]);
    const sizes = column.map((it) => (it === undefined ? noSizes : getPatternSizes(it, "equal")));
    for (const [id, size] of commonSizes(sizes)) target.sizes.set(id, size);
    const [only] = column;
    if (only !== undefined && column.length === 1) {
      learnStages(target.stages, declared, target.type, { pattern: only, whole: "equal" });
    }
    return commonCase(column.map((it) => it && matchedConstructor(it)));
  });
}

const noSizes: ReadonlyMap<LocalId, Size> = new Map();

/** Records the sizes of a pattern's names, if the matched value has a known size. */
function learn(
  context: RecursionContext,
  scope: RecursionScope,
  value: Expr,
  pattern: CorePattern,
): void {
  for (const [target, question] of getSizeContexts(context, scope)) {
    const valueSize = getRelativeSize(question, value);
    const parts = valueSize === undefined ? tupleParts(value, pattern) : [{ value, pattern }];
    for (const part of parts) {
      const size = getRelativeSize(question, part.value);
      if (size === undefined) continue;
      for (const [id, found] of getPatternSizes(part.pattern, size)) target.sizes.set(id, found);
    }
    const stage = getStage(target.stages, target.type, value);
    if (stage === undefined) continue;
    learnStages(target.stages, context.declared, target.type, { pattern, whole: stage });
  }
}

/** `(a, b)` matched with `(p, q)` is `a` matched with `p` and `b` with `q`. */
function tupleParts(
  value: Expr,
  pattern: CorePattern,
): readonly { readonly value: Expr; readonly pattern: CorePattern }[] {
  const bareValue = withoutTypes(value);
  if (bareValue.tag !== "apply" || pattern.tag !== "constructor") return [];
  const { ref } = pattern;
  const fn = withoutTypes(bareValue.fn);
  if (fn.tag !== "constructor" || !sameName(fn.ref, ref)) return [];
  if (ref.package !== predef || !ref.name.startsWith("Tuple")) return [];
  return bareValue.args.flatMap((arg, at) => {
    const part = pattern.args[at];
    return part === undefined ? [] : [{ value: arg, pattern: part }];
  });
}

/** Returns the targets of the enclosing `recur`, each with its context for `sizeOf`. */
function getSizeContexts(
  context: RecursionContext,
  scope: RecursionScope,
): readonly (readonly [RecursionTarget, SizeContext])[] {
  if (scope.cases === undefined) return [];
  const targets = getInnermostDefinition(scope)?.recursion?.targets ?? [];
  return targets.map(
    (target, at) => [target, createSizeContext(context, scope, target, at)] as const,
  );
}
