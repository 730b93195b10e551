import type { Binding, CoreBranch, Expr, ExprOf, GlobalRef, Guard, LocalId } from "../tree/core.ts";
import { withoutTypes } from "../tree/expr-children.ts";
import type { Region } from "../tree/source.ts";
import type { Literal } from "../tree/syntax.ts";
import type { External, Value } from "../tree/value.ts";
import { applyCode, applySelfCode } from "./apply.ts";
import { blockCode } from "./block.ts";
import { constructCode, constructorValue, externalCode, listCode, tailCallCode } from "./call.ts";
import { functionCode as closureCode } from "./closure.ts";
import { asFn, type Code, constantCode, type Run } from "./code.ts";
import { type Constructors, getConstructor } from "./constructors.ts";
import { type Inlinable, inlinedMax, slotsMax } from "./inline.ts";
import { fromBigInt } from "./int.ts";
import { matchCode, type SourceBranch } from "./match.ts";
import type { StepMeter } from "./meter.ts";
import { type SlotPattern, wildcardPattern } from "./pattern.ts";
import { isResumable } from "./resumable.ts";
import {
  bind,
  bindTo,
  capture,
  createFunctionScope,
  createSlotAllocator,
  enterInlined,
  type FunctionScope,
  localCode,
} from "./scope.ts";
import { type DefName, findSelfCallArgs, type SelfCall } from "./self-call.ts";
import { toPattern } from "./translate-pattern.ts";
import type { ValueHooks } from "./value-hooks.ts";

/** The definition behind a top-level name. */
export type Global =
  | { readonly tag: "value"; readonly code: Code; readonly inlined: () => Inlined | undefined }
  | { readonly tag: "external"; readonly external: CallableExternal };

/** An inlinable function, with the context of the package that defines it. */
export type Inlined = Inlinable & { readonly programContext: ProgramContext };

/** An external that can be called directly. Resumable externals have already been wrapped as plain functions. */
export type CallableExternal = Exclude<External, { readonly tag: "resumable" }>;

/** What translation needs to know about the program around an expression. */
export type ProgramContext = {
  /** The path of the package's source file. */
  readonly path: string;
  readonly global: (ref: GlobalRef) => Global;
  readonly constructors: Constructors;
  /** Present when the steps of the program are counted. */
  readonly meter: StepMeter | undefined;
  readonly hooks: ValueHooks | undefined;
};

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
    tail: undefined,
    budget: { remaining: inlinedMax },
  };
  const fn = withoutTypes(expr);
  const code =
    fn.tag === "lambda" && self !== undefined
      ? lambdaCode(fn, context, { head: { tag: "global", ...self }, outer: [], groups: 0 })
      : valueCode(expr, context);
  return { code, frameSize: scope.lambda.frameSize };
}

/** The context of an expression. `tail` describes what a self call looks like there. */
type TranslationContext = {
  readonly scope: FunctionScope;
  readonly programContext: ProgramContext;
  /** `undefined` if the expression is not in tail position, or not inside a def. */
  readonly tail: SelfCall | undefined;
  /** The remaining inlining budget of this top-level value, in expressions. */
  readonly budget: { remaining: number };
};

function valueCode(expr: Expr, context: TranslationContext): Code {
  switch (expr.tag) {
    case "local":
      return localCode(context.scope, expr.id);
    case "global":
      return globalCode(context.programContext, expr, expr.region);
    case "constructor":
      return constantCode(bareConstructorValue(expr, context.programContext));
    case "literal":
      return constantCode(literalValue(expr.literal));
    case "lambda":
      return lambdaCode(expr, context, undefined);
    case "apply":
      return callCode(expr, context);
    case "block":
      return translateBlock(expr.bindings, expr.body, context);
    case "list": {
      const items = expr.items.map(({ tag, value }) => ({
        splice: tag === "splice",
        code: itemCode(value, context),
      }));
      return listCode(items);
    }
    case "match":
      return translateMatch(expr, context);
    case "annotate":
      return valueCode(expr.value, context);
    case "generic":
      return valueCode(expr.body, context);
  }
}

/** Returns the value of a constructor that is not called here. */
function bareConstructorValue(
  { ref, region }: ExprOf<"constructor">,
  { constructors, hooks, path }: ProgramContext,
): Value {
  const { index, arity, isBool } = getConstructor(constructors, ref);
  if (isBool) return index === 1;
  const value = constructorValue(index, arity);
  const observe = hooks?.onConstruct(ref, [], { path, region });
  if (observe === undefined || typeof value !== "function") return value;
  return (...fields) => observe(value(...fields));
}

function itemCode(item: Expr, context: TranslationContext): Code {
  const { hooks, path } = context.programContext;
  const code = valueCode(item, toNonTailContext(context));
  const observe = hooks?.onListItem(item, { path, region: item.region });
  return observe === undefined ? code : externalCode(observe, [code]);
}

function toNonTailContext(context: TranslationContext): TranslationContext {
  return { ...context, tail: undefined };
}

function literalValue(literal: Literal): Value {
  return literal.tag === "int" ? fromBigInt(literal.value) : literal.value;
}

function globalCode(programContext: ProgramContext, ref: GlobalRef, region: Region): Code {
  const global = programContext.global(ref);
  if (global.tag === "value") return global.code;
  return constantCode(externalValue(global.external, { path: programContext.path, region }));
}

function externalValue(
  external: CallableExternal,
  location: { path: string; region: Region },
): Value {
  return external.tag === "plain" ? external.value : external.at(location);
}

/**
 * The def that a lambda belongs to. `outer` holds the parameters of its earlier parameter groups, and `groups` counts
 * those groups.
 */
type Def = {
  readonly head: DefName;
  readonly outer: readonly LocalId[];
  readonly groups: number;
};

type Lambda = ExprOf<"lambda">;

function lambdaCode(expr: Lambda, context: TranslationContext, def: Def | undefined): Code {
  const { meter } = context.programContext;
  const isLocalDef = def?.head.tag === "local" && def.groups === 0;
  const self = isLocalDef && def.head.tag === "local" ? def.head.id : undefined;
  const scope = createFunctionScope(context.scope, expr.params.length, self);
  const params = expr.params.map(({ local }) => local.id);
  const slots = params.map((id) => bind(scope, id));
  const innerContext = { ...context, scope, tail: undefined };
  if (def === undefined)
    return closureCode(scope.lambda, valueCode(expr.body, innerContext), meter);
  const groups = def.groups + 1;
  const next = withoutTypes(expr.body);
  if (next.tag === "lambda") {
    const outer = [...def.outer, ...params];
    const inner = lambdaCode(next, innerContext, { head: def.head, outer, groups });
    return closureCode(scope.lambda, inner, meter);
  }
  const outerSlots = def.outer.map((id) => bindOuter(scope, id));
  const tail = { head: def.head, groups, slots: [...outerSlots, ...slots] };
  return closureCode(scope.lambda, valueCode(expr.body, { ...innerContext, tail }), meter);
}

/** Copies a parameter of an outer group into a slot, so that a self call with all groups can overwrite it. */
function bindOuter(scope: FunctionScope, id: LocalId): number {
  const index = capture(scope, id);
  const slot = bind(scope, id);
  scope.lambda.prologue.push({ slot, capture: index });
  return slot;
}

type Apply = ExprOf<"apply">;

function callCode(expr: Apply, context: TranslationContext): Code {
  const { scope } = context;
  const { top } = scope;
  scope.top = scope.depth;
  const code = chainCode(expr, context);
  scope.top = Math.max(top, scope.top);
  return code;
}

/**
 * Translates a chain such as `a.f().g()` in a loop over the first arguments, so that a long chain cannot overflow the
 * stack.
 */
function chainCode(expr: Apply, context: TranslationContext): Code {
  const { scope, tail } = context;
  const selfArgs = tail && findSelfCallArgs(expr, tail);
  const innerContext = toNonTailContext(context);
  if (tail !== undefined && selfArgs !== undefined) {
    scope.lambda.loops = true;
    const parts = selfArgs.map((arg) => valueCode(arg, innerContext));
    return tailCallCode(scope.lambda, tail.slots, parts);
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
    first ? [valueCode(first, innerContext)] : [],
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
  const args = [...first, ...rest.map((arg) => valueCode(arg, context))];
  const fn = withoutTypes(callee);
  if (fn.tag === "constructor") {
    const construction = constructCode(getConstructor(programContext.constructors, fn.ref), args);
    const { hooks, path } = programContext;
    const observe = hooks?.onConstruct(fn.ref, argExprs, { path, region });
    return observe === undefined ? construction : externalCode(observe, [construction]);
  }
  if (fn.tag === "global") {
    const global = programContext.global(fn);
    if (global.tag === "external") {
      const location = { path: programContext.path, region };
      const host = asFn(externalValue(global.external, location));
      return isResumable(host) ? applyCode(constantCode(host), args) : externalCode(host, args);
    }
    const inlined = global.inlined();
    if (inlined !== undefined && canInline(inlined, args, context))
      return inlinedCode(inlined, args, context);
  }
  const code = valueCode(fn, context);
  const isSelf = fn.tag === "local" && fn.id === scope.self && args.length === scope.lambda.arity;
  return isSelf ? applySelfCode(code, scope.lambda, args) : applyCode(code, args);
}

function canInline(
  { lambda, size }: Inlined,
  args: readonly Code[],
  { scope, budget }: TranslationContext,
): boolean {
  return (
    lambda.params.length === args.length &&
    size <= budget.remaining &&
    scope.top + args.length <= slotsMax
  );
}

/**
 * Inlines a call. Parameters become variables of the caller, in slots above those that computing the
 * arguments needs. An argument that is a variable or a constant is used directly.
 */
function inlinedCode(
  { lambda, size, programContext }: Inlined,
  args: readonly Code[],
  { scope, budget }: TranslationContext,
): Code {
  budget.remaining -= size;
  const leave = enterInlined(scope);
  scope.depth = scope.top;
  const steps = lambda.params.flatMap(({ local }, index) => {
    const value = args[index];
    if (value === undefined) throw new Error(`argument ${index} of an inlined call is missing`);
    return bindTo(scope, local.id, value) ? [] : [{ slot: bind(scope, local.id), value }];
  });
  if (programContext.meter !== undefined) {
    steps.push({
      slot: createSlotAllocator(scope, scope.top)(),
      value: countingCode(programContext.meter),
    });
  }
  const body = valueCode(lambda.body, { scope, programContext, tail: undefined, budget });
  leave();
  return steps.length === 0 ? body : blockCode(steps, body);
}

/** Returns code that counts one step for an inlined call, as the real call would have. */
function countingCode({ step }: StepMeter): Code {
  const run: Run = () => {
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
  const { depth } = scope;
  const steps = bindings.map((binding) => {
    const value = bindingCode(binding, toNonTailContext(context));
    return { slot: bind(scope, binding.local.id), value };
  });
  const result = valueCode(body, context);
  scope.depth = depth;
  return blockCode(steps, result);
}

function bindingCode({ value, recursive, local }: Binding, context: TranslationContext): Code {
  const fn = withoutTypes(value);
  return recursive && fn.tag === "lambda"
    ? lambdaCode(fn, context, { head: { tag: "local", id: local.id }, outer: [], groups: 0 })
    : valueCode(value, context);
}

/**
 * Translates a match. The decision tree's slots lie above those of the patterns, the guards and the
 * scrutinee, which are live at the same time. Bodies may reuse them.
 */
function translateMatch(expr: ExprOf<"match">, context: TranslationContext): Code {
  const { scope } = context;
  const { top: previousTop } = scope;
  scope.top = scope.depth;
  const scrutinee = valueCode(expr.scrutinee, toNonTailContext(context));
  let firstFreeSlot = scope.top;
  scope.top = Math.max(previousTop, scope.top);
  const branches = expr.branches.map((branch) => {
    const { top, ...source } = translateBranch(branch, context);
    firstFreeSlot = Math.max(firstFreeSlot, top);
    return source;
  });
  return matchCode(scrutinee, branches, createSlotAllocator(scope, firstFreeSlot));
}

function translateBranch(
  branch: CoreBranch,
  context: TranslationContext,
): SourceBranch & { readonly top: number } {
  const { scope } = context;
  const { depth, top } = scope;
  scope.top = depth;
  const pattern = translatePattern(branch.pattern, context);
  const guard = branch.guard && guardCode(branch.guard, toNonTailContext(context));
  const used = scope.top;
  const body = valueCode(branch.body, context);
  scope.depth = depth;
  scope.top = Math.max(top, scope.top);
  return { pattern, guard, body, top: used };
}

function translatePattern(
  pattern: CoreBranch["pattern"],
  { scope, programContext }: TranslationContext,
): SlotPattern {
  const getSlot = ({ id }: { readonly id: LocalId }) => bind(scope, id);
  return toPattern(pattern, { constructors: programContext.constructors, getSlot });
}

/** Translates a guard. Names bound by a `matches` guard keep their slots, so that the branch's body can use them. */
function guardCode(guard: Guard, context: TranslationContext): Code {
  if (guard.tag === "condition") return valueCode(guard.condition, context);
  const value = valueCode(guard.value, context);
  const pattern = translatePattern(guard.pattern, context);
  const inner = guard.guard && guardCode(guard.guard, context);
  const branches = [
    { pattern, guard: inner, body: constantCode(true) },
    { pattern: wildcardPattern, guard: undefined, body: constantCode(false) },
  ];
  return matchCode(value, branches, createSlotAllocator(context.scope, context.scope.top));
}
