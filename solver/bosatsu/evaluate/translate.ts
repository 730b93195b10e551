import type { Binding, CoreBranch, Expr, ExprOf, GlobalRef, Guard, LocalId } from "../tree/core.ts";
import { stripTypeAnnotations } from "../tree/expr-children.ts";
import type { Region } from "../tree/source.ts";
import type { Literal } from "../tree/syntax.ts";
import type { Value } from "../tree/value.ts";
import { createApplyCode, createSelfApplyCode } from "./apply.ts";
import { createBlockCode } from "./block.ts";
import {
  createConstructorCode,
  createConstructorValue,
  createExternalCallCode,
  createListCode,
  createTailCallCode,
} from "./call.ts";
import { createClosureCode } from "./closure.ts";
import { asFn, type Code, createConstantCode, type RunFn } from "./code.ts";
import { getConstructor } from "./constructors.ts";
import { inlinedMax, slotsMax } from "./inline.ts";
import { fromBigInt } from "./int.ts";
import { createMatchCode, type SourceBranch } from "./match.ts";
import { type SlotPattern, wildcardPattern } from "./pattern.ts";
import { isResumable } from "./resumable.ts";
import {
  bindLocal,
  captureLocal,
  createFunctionScope,
  createLocalCode,
  createSlotAllocator,
  enterInlined,
  type FunctionScope,
  tryBindAlias,
} from "./scope.ts";
import { type DefName, findSelfCallArgs } from "./self-call.ts";
import type { StepMeter } from "./step-meter.ts";
import { toSlotPattern } from "./translate-pattern.ts";
import {
  type CallableExternal,
  type InlineCandidate,
  type ProgramContext,
  type TranslationContext,
  toNonTailContext,
} from "./translation-context.ts";

export type Translation = { readonly code: Code; readonly frameSize: number };

/**
 * Translates the expression of a top-level value to code. Every variable is assigned its storage here, so that no name
 * is looked up at run time. `self` is the value's name if it may call itself.
 */
export function translate(
  expr: Expr,
  self: GlobalRef | undefined,
  programContext: ProgramContext,
): Translation {
  const scope = createFunctionScope(undefined, 0);
  const context: TranslationContext = {
    scope,
    programContext,
    selfCall: undefined,
    budget: { remaining: inlinedMax },
  };
  const fn = stripTypeAnnotations(expr);
  const code =
    fn.tag === "lambda" && self !== undefined
      ? translateLambda(fn, context, {
          callee: { tag: "global", ...self },
          outerParams: [],
          groupCount: 0,
        })
      : translateExpr(expr, context);
  return { code, frameSize: scope.lambda.frameSize };
}

function translateExpr(expr: Expr, context: TranslationContext): Code {
  switch (expr.tag) {
    case "local":
      return createLocalCode(context.scope, expr.id);
    case "global":
      return translateGlobal(context.programContext, expr, expr.region);
    case "constructor":
      return createConstantCode(getBareConstructorValue(expr, context.programContext));
    case "literal":
      return createConstantCode(getLiteralValue(expr.literal));
    case "lambda":
      return translateLambda(expr, context, undefined);
    case "apply":
      return translateApply(expr, context);
    case "block":
      return translateBlock(expr.bindings, expr.body, context);
    case "list": {
      const items = expr.items.map(({ tag, value }) => ({
        splice: tag === "splice",
        code: translateListItem(value, context),
      }));
      return createListCode(items);
    }
    case "match":
      return translateMatch(expr, context);
    case "annotate":
      return translateExpr(expr.value, context);
    case "generic":
      return translateExpr(expr.body, context);
  }
}

/** Returns the value of a constructor that is not called here. */
function getBareConstructorValue(
  { ref, region }: ExprOf<"constructor">,
  { constructors, hooks, path }: ProgramContext,
): Value {
  const { index, arity, isBool } = getConstructor(constructors, ref);
  if (isBool) return index === 1;
  const value = createConstructorValue(index, arity);
  const observe = hooks?.onConstruct(ref, [], { path, region });
  if (observe === undefined || typeof value !== "function") return value;
  return (...fields) => observe(value(...fields));
}

function translateListItem(item: Expr, context: TranslationContext): Code {
  const { hooks, path } = context.programContext;
  const code = translateExpr(item, toNonTailContext(context));
  const observe = hooks?.onListItem(item, { path, region: item.region });
  return observe === undefined ? code : createExternalCallCode(observe, [code]);
}

function getLiteralValue(literal: Literal): Value {
  return literal.tag === "int" ? fromBigInt(literal.value) : literal.value;
}

function translateGlobal(programContext: ProgramContext, ref: GlobalRef, region: Region): Code {
  const global = programContext.getGlobal(ref);
  if (global.tag === "value") return global.code;
  return createConstantCode(
    getExternalValue(global.external, { path: programContext.path, region }),
  );
}

function getExternalValue(
  external: CallableExternal,
  location: { path: string; region: Region },
): Value {
  return external.tag === "plain" ? external.value : external.createValue(location);
}

/**
 * The `def` that a lambda belongs to. A def may have several parameter groups, as in `def f(a)(b)`. `outerParams`
 * holds the parameters of the groups before this lambda, and `groupCount` counts those groups.
 */
type Def = {
  readonly callee: DefName;
  readonly outerParams: readonly LocalId[];
  readonly groupCount: number;
};

type Lambda = ExprOf<"lambda">;

function translateLambda(expr: Lambda, context: TranslationContext, def: Def | undefined): Code {
  const { meter } = context.programContext;
  const isLocalDef = def?.callee.tag === "local" && def.groupCount === 0;
  const self = isLocalDef && def.callee.tag === "local" ? def.callee.id : undefined;
  const scope = createFunctionScope(context.scope, expr.params.length, self);
  const params = expr.params.map(({ local }) => local.id);
  const slots = params.map((id) => bindLocal(scope, id));
  const innerContext = { ...context, scope, selfCall: undefined };
  if (def === undefined)
    return createClosureCode(scope.lambda, translateExpr(expr.body, innerContext), meter);
  const groupCount = def.groupCount + 1;
  const next = stripTypeAnnotations(expr.body);
  if (next.tag === "lambda") {
    const outerParams = [...def.outerParams, ...params];
    const inner = translateLambda(next, innerContext, {
      callee: def.callee,
      outerParams,
      groupCount,
    });
    return createClosureCode(scope.lambda, inner, meter);
  }
  const outerSlots = def.outerParams.map((id) => bindOuterParam(scope, id));
  const selfCall = { callee: def.callee, groupCount, slots: [...outerSlots, ...slots] };
  return createClosureCode(
    scope.lambda,
    translateExpr(expr.body, { ...innerContext, selfCall }),
    meter,
  );
}

/** Copies a parameter of an outer group into a slot, so that a self call with all groups can overwrite it. */
function bindOuterParam(scope: FunctionScope, id: LocalId): number {
  const index = captureLocal(scope, id);
  const slot = bindLocal(scope, id);
  scope.lambda.prologue.push({ slot, capture: index });
  return slot;
}

type Apply = ExprOf<"apply">;

function translateApply(expr: Apply, context: TranslationContext): Code {
  const { scope } = context;
  const { highWaterMark } = scope;
  scope.highWaterMark = scope.nextFreeSlot;
  const code = translateCallChain(expr, context);
  scope.highWaterMark = Math.max(highWaterMark, scope.highWaterMark);
  return code;
}

/**
 * Translates a chain such as `a.f().g()` in a loop over the first arguments, so that a long chain cannot overflow the
 * stack.
 */
function translateCallChain(expr: Apply, context: TranslationContext): Code {
  const { scope, selfCall } = context;
  const selfArgs = selfCall && findSelfCallArgs(expr, selfCall);
  const innerContext = toNonTailContext(context);
  if (selfCall !== undefined && selfArgs !== undefined) {
    scope.lambda.hasSelfTailCall = true;
    const parts = selfArgs.map((arg) => translateExpr(arg, innerContext));
    return createTailCallCode(scope.lambda, selfCall.slots, parts);
  }
  const outer: Apply[] = [];
  let call = expr;
  for (let [first] = call.args; first?.tag === "apply"; [first] = call.args) {
    outer.push(call);
    call = first;
  }
  const [first, ...rest] = call.args;
  const innermost = translateCall(
    call,
    first ? [translateExpr(first, innerContext)] : [],
    rest,
    innerContext,
  );
  return outer.reduceRight(
    (code, each) => translateCall(each, [code], each.args.slice(1), innerContext),
    innermost,
  );
}

/** Translates a call whose first argument has been translated. */
function translateCall(
  { fn: callee, args: argExprs, region }: Apply,
  first: readonly Code[],
  rest: readonly Expr[],
  context: TranslationContext,
): Code {
  const { scope, programContext } = context;
  const args = [...first, ...rest.map((arg) => translateExpr(arg, context))];
  const fn = stripTypeAnnotations(callee);
  if (fn.tag === "constructor") {
    const construction = createConstructorCode(
      getConstructor(programContext.constructors, fn.ref),
      args,
    );
    const { hooks, path } = programContext;
    const observe = hooks?.onConstruct(fn.ref, argExprs, { path, region });
    return observe === undefined ? construction : createExternalCallCode(observe, [construction]);
  }
  if (fn.tag === "global") {
    const global = programContext.getGlobal(fn);
    if (global.tag === "external") {
      const location = { path: programContext.path, region };
      const host = asFn(getExternalValue(global.external, location));
      return isResumable(host)
        ? createApplyCode(createConstantCode(host), args)
        : createExternalCallCode(host, args);
    }
    const inlined = global.getInlineCandidate();
    if (inlined !== undefined && canInline(inlined, args, context))
      return inlineCall(inlined, args, context);
  }
  const code = translateExpr(fn, context);
  const isSelf = fn.tag === "local" && fn.id === scope.self && args.length === scope.lambda.arity;
  return isSelf ? createSelfApplyCode(code, scope.lambda, args) : createApplyCode(code, args);
}

function canInline(
  { lambda, size }: InlineCandidate,
  args: readonly Code[],
  { scope, budget }: TranslationContext,
): boolean {
  return (
    lambda.params.length === args.length &&
    size <= budget.remaining &&
    scope.highWaterMark + args.length <= slotsMax
  );
}

/**
 * Inlines a call. Parameters become variables of the caller, in slots above those that computing the
 * arguments needs. An argument that is a variable or a constant is used directly.
 */
function inlineCall(
  { lambda, size, programContext }: InlineCandidate,
  args: readonly Code[],
  { scope, budget }: TranslationContext,
): Code {
  budget.remaining -= size;
  const restoreScope = enterInlined(scope);
  scope.nextFreeSlot = scope.highWaterMark;
  const steps = lambda.params.flatMap(({ local }, index) => {
    const value = args[index];
    if (value === undefined) throw new Error(`argument ${index} of an inlined call is missing`);
    return tryBindAlias(scope, local.id, value)
      ? []
      : [{ slot: bindLocal(scope, local.id), value }];
  });
  if (programContext.meter !== undefined) {
    steps.push({
      slot: createSlotAllocator(scope, scope.highWaterMark)(),
      value: createStepCountCode(programContext.meter),
    });
  }
  const body = translateExpr(lambda.body, { scope, programContext, selfCall: undefined, budget });
  restoreScope();
  return steps.length === 0 ? body : createBlockCode(steps, body);
}

/** Returns code that counts one step for an inlined call, as the real call would have. */
function createStepCountCode({ step }: StepMeter): Code {
  const run: RunFn = () => {
    step();
    return false;
  };
  return { tag: "simple", run };
}

function translateBlock(
  bindings: readonly Binding[],
  body: Expr,
  context: TranslationContext,
): Code {
  const { scope } = context;
  const { nextFreeSlot } = scope;
  const steps = bindings.map((binding) => {
    const value = translateBinding(binding, toNonTailContext(context));
    return { slot: bindLocal(scope, binding.local.id), value };
  });
  const result = translateExpr(body, context);
  scope.nextFreeSlot = nextFreeSlot;
  return createBlockCode(steps, result);
}

function translateBinding({ value, recursive, local }: Binding, context: TranslationContext): Code {
  const fn = stripTypeAnnotations(value);
  return recursive && fn.tag === "lambda"
    ? translateLambda(fn, context, {
        callee: { tag: "local", id: local.id },
        outerParams: [],
        groupCount: 0,
      })
    : translateExpr(value, context);
}

/**
 * Translates a match. The decision tree's slots are allocated above those of the patterns, the guards and the
 * scrutinee, which are live at the same time. The bodies of the branches may reuse them.
 */
function translateMatch(expr: ExprOf<"match">, context: TranslationContext): Code {
  const { scope } = context;
  const { highWaterMark: previousTop } = scope;
  scope.highWaterMark = scope.nextFreeSlot;
  const scrutinee = translateExpr(expr.scrutinee, toNonTailContext(context));
  let firstFreeSlot = scope.highWaterMark;
  scope.highWaterMark = Math.max(previousTop, scope.highWaterMark);
  const branches = expr.branches.map((branch) => {
    const { top, ...source } = translateBranch(branch, context);
    firstFreeSlot = Math.max(firstFreeSlot, top);
    return source;
  });
  return createMatchCode(scrutinee, branches, createSlotAllocator(scope, firstFreeSlot));
}

function translateBranch(
  branch: CoreBranch,
  context: TranslationContext,
): SourceBranch & { readonly top: number } {
  const { scope } = context;
  const { nextFreeSlot, highWaterMark } = scope;
  scope.highWaterMark = nextFreeSlot;
  const pattern = translatePattern(branch.pattern, context);
  const guard = branch.guard && translateGuard(branch.guard, toNonTailContext(context));
  const guardHighWaterMark = scope.highWaterMark;
  const body = translateExpr(branch.body, context);
  scope.nextFreeSlot = nextFreeSlot;
  scope.highWaterMark = Math.max(highWaterMark, scope.highWaterMark);
  return { pattern, guard, body, top: guardHighWaterMark };
}

function translatePattern(
  pattern: CoreBranch["pattern"],
  { scope, programContext }: TranslationContext,
): SlotPattern {
  const getSlot = ({ id }: { readonly id: LocalId }) => bindLocal(scope, id);
  return toSlotPattern(pattern, { constructors: programContext.constructors, getSlot });
}

/** Translates a guard. Names bound by a `matches` guard keep their slots, so that the branch's body can use them. */
function translateGuard(guard: Guard, context: TranslationContext): Code {
  if (guard.tag === "condition") return translateExpr(guard.condition, context);
  const value = translateExpr(guard.value, context);
  const pattern = translatePattern(guard.pattern, context);
  const inner = guard.guard && translateGuard(guard.guard, context);
  const branches = [
    { pattern, guard: inner, body: createConstantCode(true) },
    { pattern: wildcardPattern, guard: undefined, body: createConstantCode(false) },
  ];
  return createMatchCode(
    value,
    branches,
    createSlotAllocator(context.scope, context.scope.highWaterMark),
  );
}
