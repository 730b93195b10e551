import type { CorePattern, Expr, ExprOf, LocalId } from "../../tree/core.ts";
import { stripTypeAnnotations } from "../../tree/expr-children.ts";
import type { RecurForm } from "../../tree/problem-check.ts";
import { predef } from "../../tree/type.ts";
import { isIntType } from "../arithmetic/lower.ts";
import { createStages } from "./continuation.ts";
import type {
  Definition,
  Recursion,
  RecursionContext,
  RecursionScope,
  RecursionTarget,
} from "./scope.ts";
import { getInnermostDefinition } from "./scope.ts";

type Match = ExprOf<"match">;

/**
 * Checks the header of a `recur` or `loop` expression, and registers it with the enclosing def. If the header is
 * invalid, reports a problem and returns `undefined`.
 */
export function enterRecursion(
  context: RecursionContext,
  scope: RecursionScope,
  match: Match,
  form: RecurForm,
): { readonly recursion: Recursion } | undefined {
  const { region } = match;
  const definition = getInnermostDefinition(scope);
  if (definition === undefined) {
    context.report(region, { code: "UnexpectedRecur", form, reason: "outside-def" });
    return undefined;
  }
  if (definition.recursion !== undefined) {
    const reason = scope.targetConstructors === undefined ? "second" : "inside-recur";
    definition.failed = true;
    context.report(region, { code: "UnexpectedRecur", form, reason });
    return undefined;
  }
  const targets = parseTargets(context, definition, match, form);
  const tuple = getTupleItems(match.scrutinee) !== undefined;
  definition.recursion = { form, region, tuple, targets: targets ?? [] };
  if (targets === undefined) {
    definition.failed = true;
    return undefined;
  }
  return { recursion: definition.recursion };
}

/** Returns the parameters that the header names, or reports why they are invalid. */
function parseTargets(
  context: RecursionContext,
  definition: Definition,
  { scrutinee, region }: Match,
  form: RecurForm,
): readonly RecursionTarget[] | undefined {
  const def = definition.sourceName;
  const params = definition.groups.flat().flatMap(({ local }) => omitGeneratedName(local.name));
  const targets: RecursionTarget[] = [];
  for (const expr of getTupleItems(scrutinee) ?? [scrutinee]) {
    const name = stripTypeAnnotations(expr);
    if (name.tag !== "local" && name.tag !== "global") {
      context.report(expr.region, { code: "RecurTargetInvalid", form, def, params });
      return undefined;
    }
    const sourceName = name.tag === "local" ? name.name : name.written;
    const target =
      name.tag === "local" ? createTarget(context, definition, name.id, expr) : undefined;
    if (target === undefined) {
      context.report(region, { code: "RecurNotOnArg", form, def, target: sourceName, params });
      return undefined;
    }
    if (
      targets.some(({ group, position }) => group === target.group && position === target.position)
    ) {
      context.report(expr.region, { code: "RecurTargetDuplicate", form, target: sourceName });
      return undefined;
    }
    targets.push(target);
  }
  return targets;
}

/** Drops generated names, which begin with `_`. */
function omitGeneratedName(name: string): readonly string[] {
  return name.startsWith("_") ? [] : [name];
}

function getTupleItems(scrutinee: Expr): readonly Expr[] | undefined {
  const value = stripTypeAnnotations(scrutinee);
  if (value.tag !== "apply") return undefined;
  const fn = stripTypeAnnotations(value.fn);
  return fn.tag === "constructor" && isTuple(fn.ref) ? value.args : undefined;
}

function isTuple(ref: { readonly package: string; readonly name: string }): boolean {
  return ref.package === predef && /^Tuple\d+$/.test(ref.name);
}

function createTarget(
  { checked }: RecursionContext,
  { groups }: Definition,
  id: LocalId,
  expr: Expr,
): RecursionTarget | undefined {
  for (const [group, params] of groups.entries()) {
    const position = params.findIndex(({ local }) => local.id === id);
    const param = params[position];
    if (param === undefined) continue;
    const type = checked.localTypes.get(id) ?? checked.exprTypes.get(expr) ?? param.type;
    return {
      name: param.local.name,
      group,
      position,
      expr,
      type,
      isInt: isIntType(type),
      sizes: new Map([[id, "equal" as const]]),
      stages: { ...createStages(), sizes: new Map([[id, "equal" as const]]) },
    };
  }
  return undefined;
}

/**
 * Splits a branch's pattern into one column per target, for each alternative. A pattern that binds the
 * whole tuple has no columns.
 */
export function splitTargetColumns(
  { tuple }: Recursion,
  pattern: CorePattern,
): readonly (readonly CorePattern[])[] {
  return splitUnion(pattern).map((it) => {
    if (!tuple) return [it];
    const inner = unwrapPattern(it);
    return inner.tag === "constructor" && isTuple(inner.ref) ? inner.args : [];
  });
}

/** Splits a top-level union, and copies any enclosing `as` onto each alternative. */
function splitUnion(pattern: CorePattern): readonly CorePattern[] {
  switch (pattern.tag) {
    case "union":
      return pattern.alternatives.flatMap(splitUnion);
    case "as":
    case "annotated":
      return splitUnion(pattern.pattern).map((inner) => ({ ...pattern, pattern: inner }));
    default:
      return [pattern];
  }
}

function unwrapPattern(pattern: CorePattern): CorePattern {
  let inner = pattern;
  while (inner.tag === "as" || inner.tag === "annotated") inner = inner.pattern;
  return inner;
}
