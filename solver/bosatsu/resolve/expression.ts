import type { Expr } from "../tree/core.ts";
import type { Expression } from "../tree/syntax.ts";
import { resolveBlock } from "./block.ts";
import {
  resolveDict,
  resolveDictComprehension,
  resolveInterpolation,
  resolveList,
  resolveListComprehension,
} from "./collection.ts";
import { resolveConditional, resolveIf, resolveMatch, resolveMatches } from "./condition.ts";
import type { ExpressionOf, ResolveContext } from "./context.ts";
import { resolveLambda } from "./lambda.ts";
import { buildPredefConstructor, lookUpConstructor, resolveName } from "./lookup.ts";
import { resolveRecord } from "./record.ts";
import type { ResolverScope } from "./scope.ts";
import { checkArityLimit, report } from "./scope.ts";
import { resolveType } from "./type-ref.ts";

/** Returns the context that resolves one package's expressions. */
export function createResolveContext(scope: ResolverScope): ResolveContext {
  const context: ResolveContext = {
    scope,
    resolveExpression: (expression) => resolveExpression(context, expression),
  };
  return context;
}

function resolveExpression(context: ResolveContext, expression: Expression): Expr {
  const { scope } = context;
  const { region } = expression;
  switch (expression.tag) {
    case "name":
      return resolveName(scope, expression.name, region);
    case "constructor":
      return resolveConstructorValue(context, expression);
    case "literal":
      return { tag: "literal", literal: expression.literal, region };
    case "interpolation":
      return resolveInterpolation(context, expression);
    case "apply":
      return resolveApply(context, expression);
    case "lambda":
      return resolveLambda(context, expression.params, { region, origin: "parameter" }, () =>
        context.resolveExpression(expression.body),
      );
    case "tuple":
      return resolveTuple(context, expression);
    case "list":
      return resolveList(context, expression);
    case "list-comprehension":
      return resolveListComprehension(context, expression);
    case "dict":
      return resolveDict(context, expression);
    case "dict-comprehension":
      return resolveDictComprehension(context, expression);
    case "record":
      return resolveRecord(context, expression);
    default:
      return resolveControl(context, expression);
  }
}

type Control = ExpressionOf<"if" | "ternary" | "match" | "matches" | "annotated" | "block">;

/** Resolves control-flow expressions, blocks and annotations. */
function resolveControl(context: ResolveContext, expression: Control): Expr {
  const { region } = expression;
  switch (expression.tag) {
    case "if":
      return resolveIf(context, expression);
    case "ternary":
      return resolveConditional(context, expression.condition, region, {
        whenTrue: () => resolveThenBranch(context, expression),
        whenFalse: () => context.resolveExpression(expression.otherwise),
      });
    case "match":
      return resolveMatch(context, expression);
    case "matches":
      return resolveMatches(context, expression);
    case "annotated":
      return {
        tag: "annotate",
        value: context.resolveExpression(expression.value),
        type: resolveType(context.scope, expression.type),
        typeRegion: expression.type.region,
        region,
      };
    case "block":
      return resolveBlock(context, expression);
  }
}

function resolveThenBranch(
  context: ResolveContext,
  { then, condition }: ExpressionOf<"ternary">,
): Expr {
  return then === undefined
    ? buildPredefConstructor("True", condition.region)
    : context.resolveExpression(then);
}

function resolveConstructorValue(
  { scope }: ResolveContext,
  expression: ExpressionOf<"constructor">,
): Expr {
  const { name, region } = expression;
  const entry = lookUpConstructor(scope, name, region);
  const owner = entry?.variant.package ?? scope.package;
  return {
    tag: "constructor",
    ref: { package: owner, name: entry?.variant.name ?? name },
    region,
  };
}

type Apply = ExpressionOf<"apply">;

/** Resolves a call. A chain such as `a.f().g()` is handled in a loop, so that it cannot overflow the stack. */
function resolveApply(context: ResolveContext, expression: Apply): Expr {
  const chain: Apply[] = [];
  let first: Expression = expression;
  while (first.tag === "apply") {
    chain.push(first);
    first = getLeftmostPart(first);
  }
  return chain.reduceRight<Expr>(
    (left, apply) => buildCall(context, apply, left),
    context.resolveExpression(first),
  );
}

/** Returns the leftmost part of a call: the function, or the operand before `.f` or an operator. */
function getLeftmostPart({ fn, args, style }: Apply): Expression {
  const [first] = args;
  return style === "call" || first === undefined ? fn : first;
}

function buildCall(context: ResolveContext, apply: Apply, left: Expr): Expr {
  const { fn, args, emptyParens, region } = apply;
  if (fn.tag === "constructor" && emptyParens) {
    report(context.scope, region, { code: "ConstructorEmptyParens", constructor: fn.name });
  }
  if (getLeftmostPart(apply) === fn) {
    return { tag: "apply", fn: left, args: args.map(context.resolveExpression), region };
  }
  const rest = args.slice(1).map(context.resolveExpression);
  return { tag: "apply", fn: context.resolveExpression(fn), args: [left, ...rest], region };
}

function resolveTuple(context: ResolveContext, expression: ExpressionOf<"tuple">): Expr {
  const { items, region } = expression;
  if (items.length === 0) return buildPredefConstructor("Unit", region);
  checkArityLimit(context.scope, "tuple", items.length, region);
  return {
    tag: "apply",
    fn: buildPredefConstructor(`Tuple${items.length}`, region),
    args: items.map(context.resolveExpression),
    region,
  };
}
