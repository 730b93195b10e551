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
import { stripTypeAnnotations } from "../../tree/expr-children.ts";
import { getPatternLocals } from "../../tree/pattern-children.ts";
import { isSameQualifiedName, predef } from "../../tree/type.ts";
import type { Walk } from "../deep-walk.ts";
import { checkRecursiveCall, checkSelfReference } from "./call.ts";
import { findContinuations, getStage, recordStages } from "./continuation.ts";
import { enterRecursion, splitTargetColumns } from "./header.ts";
import { reportDefinitionProblems } from "./report-definition.ts";
import type {
  Definition,
  Recursion,
  RecursionContext,
  RecursionScope,
  RecursionTarget,
  SelfName,
} from "./scope.ts";
import { createSizeContext, findMentionedDefinition, getInnermostDefinition } from "./scope.ts";
import type { RelativeSize, SizeContext } from "./structural.ts";
import {
  getCommonConstructor,
  getMatchedConstructor,
  getPatternSizes,
  getRelativeSize,
  intersectSizes,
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
      yield visit(context, stripTypeAnnotations(expr), scope);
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
  {
    sourceName,
    self,
    value,
  }: { readonly sourceName: string; readonly self: SelfName; readonly value: Expr },
  scope: RecursionScope,
): Walk {
  const { groups, matches, body } = splitDefinition(value);
  const definition: Definition = {
    sourceName,
    self,
    groups,
    recursion: undefined,
    references: [],
    failed: false,
  };
  const inner: RecursionScope = {
    definitions: [...scope.definitions, definition],
    tail: true,
    targetConstructors: undefined,
    path: scope.path,
  };
  const params = groups.flatMap((group) => group.map(({ local }) => local));
  checkShadows(context, inner, [...params, ...matches.flatMap(getPatternLocals)]);
  yield visit(context, body, inner);
  reportDefinitionProblems(context, definition);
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
    const [firstItem] = body.tag === "match" && body.origin === "parameter" ? body.branches : [];
    if (body.tag === "lambda") {
      groups.push(body.params);
      body = body.body;
    } else if (firstItem !== undefined && groups.length > 0) {
      matches.push(firstItem.pattern);
      body = firstItem.body;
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
      const self: SelfName = { tag: "local", id: local.id };
      yield visitDefinition(context, { sourceName: local.name, self, value }, scope);
    } else {
      yield visit(context, value, { ...scope, tail: false });
      recordPatternSizes(context, scope, value, { tag: "bind", local, region });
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
      if (definition.sourceName !== name) continue;
      definition.failed = true;
      context.report(region, { code: "IllegalShadow", def: name });
    }
  }
}

// Calls

function* visitApply(context: RecursionContext, apply: Apply, scope: RecursionScope): Walk {
  const innerScope: RecursionScope = { ...scope, tail: false };
  const { head, calls } = uncurry(apply);
  const definition = findMentionedDefinition(scope, head);
  if (definition !== undefined) {
    const groups = calls.map(({ args }) => args);
    checkRecursiveCall(context, scope, { definition, groups, region: apply.region });
    for (const arg of groups.flat()) yield visit(context, arg, innerScope);
    return;
  }
  yield visit(context, head, innerScope);
  for (const call of calls) {
    recordBindParameterSize(context, scope, call);
    const selfContinuations = markContinuationArguments(scope, call);
    for (const [index, arg] of call.args.entries()) {
      if (selfContinuations.has(index))
        checkSelfReference(scope, arg, selfContinuations.get(index));
      else yield visit(context, arg, innerScope);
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
    head = stripTypeAnnotations(head.fn);
  }
  return { head, calls: calls.reverse() };
}

/** Records that `x` in `flat_map(e, x -> ...)` is smaller if `e` has a known size, because `x` is the value inside `e`. */
function recordBindParameterSize(
  context: RecursionContext,
  scope: RecursionScope,
  { fn, args }: Apply,
): void {
  const [value, binder] = args;
  if (value === undefined || binder === undefined || !context.trusted.isBind(fn)) return;
  const lambda = stripTypeAnnotations(binder);
  const [param] = lambda.tag === "lambda" ? lambda.params : [];
  if (param === undefined) return;
  for (const [target, sizeContext] of getSizeContexts(context, scope)) {
    if (getRelativeSize(sizeContext, value) !== undefined)
      target.sizes.set(param.local.id, "smaller");
  }
}

/**
 * Handles a call to a function that was stored in a constructor field. If an argument is a lambda, records which of
 * its parameters receive smaller values. If an argument is the recursive function itself, returns that information
 * instead, keyed by argument index.
 */
function markContinuationArguments(
  scope: RecursionScope,
  apply: Apply,
): ReadonlyMap<number, readonly boolean[]> {
  const definition = getInnermostDefinition(scope);
  const [target, extraTarget] = definition?.recursion?.targets ?? [];
  if (target === undefined || extraTarget !== undefined || scope.targetConstructors === undefined)
    return new Map();
  const selfReferences = new Map<number, readonly boolean[]>();
  const smaller = findContinuations(target.stages, target.type, apply) ?? [];
  for (const [index, arg] of apply.args.entries()) {
    const params = smaller[index] ?? [];
    if (findMentionedDefinition(scope, arg) === definition && params.includes(true))
      selfReferences.set(index, params);
    else recordContinuationStages(target, arg, params);
  }
  return selfReferences;
}

function recordContinuationStages(
  { stages }: RecursionTarget,
  arg: Expr,
  smaller: readonly boolean[],
): void {
  const lambda = stripTypeAnnotations(arg);
  if (lambda.tag !== "lambda" || lambda.params.length !== smaller.length) return;
  for (const [index, { local }] of lambda.params.entries()) {
    if (smaller[index] === true) stages.sizes.set(local.id, "smaller");
  }
}

// Matches

function* visitMatch(
  context: RecursionContext,
  match: ExprOf<"match">,
  scope: RecursionScope,
): Walk {
  const { origin, scrutinee, branches } = match;
  const recursionHeader =
    origin === "recur" || origin === "loop"
      ? enterRecursion(context, scope, match, origin)
      : undefined;
  if (recursionHeader === undefined) yield visit(context, scrutinee, { ...scope, tail: false });
  for (const [index, branch] of branches.entries()) {
    checkShadows(context, scope, getPatternLocals(branch.pattern));
    const innerScope: RecursionScope =
      recursionHeader === undefined
        ? scope
        : {
            ...scope,
            targetConstructors: recordTargetSizes(context, recursionHeader.recursion, branch),
          };
    if (recursionHeader === undefined)
      recordPatternSizes(context, scope, scrutinee, branch.pattern);
    const createBranchScope = (inGuard: boolean): RecursionScope => ({
      ...innerScope,
      path: { step: { match, branch: index, inGuard }, outer: scope.path },
    });
    yield visitGuard(context, branch.guard, { ...createBranchScope(true), tail: false });
    yield visit(context, branch.body, createBranchScope(false));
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
  recordPatternSizes(context, scope, guard.value, guard.pattern);
  yield visitGuard(context, guard.guard, scope);
}

/** Records the sizes of the names in a `recur` branch, and returns each target's constructor. */
function recordTargetSizes(
  { declared }: RecursionContext,
  recursion: Recursion,
  { pattern }: CoreBranch,
): RecursionScope["targetConstructors"] {
  const alternatives = splitTargetColumns(recursion, pattern);
  return recursion.targets.map((target, index) => {
    const column = alternatives.map((columns) => columns[index]);
    const sizes = column.map((it) => (it === undefined ? noSizes : getPatternSizes(it, "equal")));
    for (const [id, size] of intersectSizes(sizes)) target.sizes.set(id, size);
    const [firstItem] = column;
    if (firstItem !== undefined && column.length === 1) {
      recordStages(target.stages, declared, target.type, { pattern: firstItem, stage: "equal" });
    }
    return getCommonConstructor(column.map((it) => it && getMatchedConstructor(it)));
  });
}

const noSizes: ReadonlyMap<LocalId, RelativeSize> = new Map();

/** Records the sizes of a pattern's names, if the matched value has a known size. */
function recordPatternSizes(
  context: RecursionContext,
  scope: RecursionScope,
  value: Expr,
  pattern: CorePattern,
): void {
  for (const [target, sizeContext] of getSizeContexts(context, scope)) {
    const valueSize = getRelativeSize(sizeContext, value);
    const parts = valueSize === undefined ? splitTupleMatch(value, pattern) : [{ value, pattern }];
    for (const part of parts) {
      const size = getRelativeSize(sizeContext, part.value);
      if (size === undefined) continue;
      for (const [id, localSize] of getPatternSizes(part.pattern, size))
        target.sizes.set(id, localSize);
    }
    const stage = getStage(target.stages, target.type, value);
    if (stage === undefined) continue;
    recordStages(target.stages, context.declared, target.type, { pattern, stage });
  }
}

/** Splits a match of `(a, b)` against `(p, q)` into `a` against `p` and `b` against `q`. */
function splitTupleMatch(
  value: Expr,
  pattern: CorePattern,
): readonly { readonly value: Expr; readonly pattern: CorePattern }[] {
  const bareValue = stripTypeAnnotations(value);
  if (bareValue.tag !== "apply" || pattern.tag !== "constructor") return [];
  const { ref } = pattern;
  const fn = stripTypeAnnotations(bareValue.fn);
  if (fn.tag !== "constructor" || !isSameQualifiedName(fn.ref, ref)) return [];
  if (ref.package !== predef || !ref.name.startsWith("Tuple")) return [];
  return bareValue.args.flatMap((arg, index) => {
    const part = pattern.args[index];
    return part === undefined ? [] : [{ value: arg, pattern: part }];
  });
}

/** Returns the targets of the enclosing `recur`, each with its context for `getRelativeSize`. */
function getSizeContexts(
  context: RecursionContext,
  scope: RecursionScope,
): readonly (readonly [RecursionTarget, SizeContext])[] {
  if (scope.targetConstructors === undefined) return [];
  const targets = getInnermostDefinition(scope)?.recursion?.targets ?? [];
  return targets.map(
    (target, index) => [target, createSizeContext(context, scope, target, index)] as const,
  );
}
