import type { Binding, Expr, Local } from "../tree/core.ts";
import type { Region } from "../tree/source.ts";
import type { InterpolationPart, Pattern } from "../tree/syntax.ts";
import { resolveConditional } from "./condition.ts";
import type { ExpressionOf, ResolveContext } from "./context.ts";
import { spanRegions } from "./context.ts";
import { buildLocalExpr, resolveLambda } from "./lambda.ts";
import { buildPredefValue } from "./lookup.ts";
import { createLocal } from "./scope.ts";

// Desugars interpolated strings, lists, dicts and comprehensions.

/** Desugars `"a${x}$.{c}"` to `concat_String`. */
export function resolveInterpolation(
  context: ResolveContext,
  { parts, region }: ExpressionOf<"interpolation">,
): Expr {
  const items = parts.map(
    (part) => ({ tag: "item", value: resolveInterpolationPart(context, part, region) }) as const,
  );
  return buildPredefCall("concat_String", [{ tag: "list", items, region }], region);
}

function resolveInterpolationPart(
  context: ResolveContext,
  part: InterpolationPart,
  region: Region,
): Expr {
  if (part.tag === "text") {
    return { tag: "literal", literal: { tag: "string", value: part.text }, region };
  }
  const value = context.resolveExpression(part.value);
  return part.tag === "string" ? value : buildPredefCall("char_to_String", [value], value.region);
}

export function resolveList(
  context: ResolveContext,
  { items, region }: ExpressionOf<"list">,
): Expr {
  const resolved = items.map(({ tag, value }) => ({
    tag,
    value: context.resolveExpression(value),
  }));
  return { tag: "list", items: resolved, region };
}

/**
 * Desugars a list comprehension to `map_List` if each element yields exactly one item, and to `flat_map_List`
 * otherwise.
 */
export function resolveListComprehension(
  context: ResolveContext,
  expression: ExpressionOf<"list-comprehension">,
): Expr {
  const { splice, pattern, condition, region } = expression;
  const source = context.resolveExpression(expression.source);
  const resolveElement = (): Expr => context.resolveExpression(expression.element);
  const resolveItems = (): Expr => (splice ? resolveElement() : singletonList(resolveElement()));
  const isPlainMap = !splice && condition === undefined;
  const lambdaOrigin = { region: spanRegions(pattern.region, region), origin: "for" } as const;
  const fn = resolveLambda(context, [pattern], lambdaOrigin, () =>
    isPlainMap
      ? resolveElement()
      : applyFilter(context, expression, resolveItems, () => emptyList(region)),
  );
  return buildPredefCall(isPlainMap ? "map_List" : "flat_map_List", [source, fn], region);
}

function applyFilter(
  context: ResolveContext,
  { condition }: ExpressionOf<"list-comprehension" | "dict-comprehension">,
  whenTrue: () => Expr,
  whenFalse: () => Expr,
): Expr {
  if (condition === undefined) return whenTrue();
  return resolveConditional(context, condition, condition.region, { whenTrue, whenFalse });
}

/**
 * Desugars a dict literal. Entries are added from last to first, so the first of two equal keys wins. The result is a
 * block of bindings, because nested calls would be as deep as the dict is long.
 */
export function resolveDict(
  context: ResolveContext,
  { entries, region }: ExpressionOf<"dict">,
): Expr {
  const resolved = entries.map(({ key, value }) => ({
    key: context.resolveExpression(key),
    value: context.resolveExpression(value),
  }));
  const bindings: Binding[] = [];
  let dict = emptyDict(region);
  for (const { key, value } of resolved.toReversed()) {
    const local = createLocal(context.scope, "_dict", region);
    bindings.push({ local, value: dict, recursive: false, def: false, region });
    dict = buildPredefCall(
      "add_key",
      [buildLocalExpr(local, region), key, value],
      spanRegions(key.region, value.region),
    );
  }
  return bindings.length === 0 ? dict : { tag: "block", bindings, body: dict, region };
}

/** Desugars to a left fold, so that the last of two equal keys wins. */
export function resolveDictComprehension(
  context: ResolveContext,
  expression: ExpressionOf<"dict-comprehension">,
): Expr {
  const { region, pattern } = expression;
  const source = context.resolveExpression(expression.source);
  const dict = createLocal(context.scope, "_dict", region);
  const currentDict = (): Expr => buildLocalExpr(dict, region);
  const addEntry = (): Expr => {
    const key = context.resolveExpression(expression.key);
    const value = context.resolveExpression(expression.value);
    return buildPredefCall(
      "add_key",
      [currentDict(), key, value],
      spanRegions(key.region, value.region),
    );
  };
  const step = buildFoldStep(context, dict, pattern, () =>
    applyFilter(context, expression, addEntry, currentDict),
  );
  return buildPredefCall("foldl_List", [source, emptyDict(region), step], region);
}

/** Builds `(dict, item) -> body`, where the item's pattern is matched inside. */
function buildFoldStep(
  context: ResolveContext,
  dict: Local,
  pattern: Pattern,
  body: () => Expr,
): Expr {
  const lambdaOrigin = { region: spanRegions(pattern.region, dict.region), origin: "for" } as const;
  const item = resolveLambda(context, [pattern], lambdaOrigin, body);
  if (item.tag !== "lambda") throw new Error(`a lambda became ${item.tag}`);
  return { ...item, params: [{ local: dict, type: undefined }, ...item.params] };
}

function emptyDict(region: Region): Expr {
  return buildPredefCall("empty_Dict", [buildPredefValue("string_Order", region)], region);
}

function singletonList(value: Expr): Expr {
  return { tag: "list", items: [{ tag: "item", value }], region: value.region };
}

function emptyList(region: Region): Expr {
  return { tag: "list", items: [], region };
}

function buildPredefCall(name: string, args: readonly Expr[], region: Region): Expr {
  return { tag: "apply", fn: buildPredefValue(name, region), args, region };
}
