import type { Binding, CorePattern, Expr } from "../tree/core.ts";
import type { Region } from "../tree/source.ts";
import type { BlockStatement } from "../tree/syntax.ts";
import { applyAnnotation, splitAnnotation } from "./annotation.ts";
import type { ExpressionOf, ResolveContext } from "./context.ts";
import { spanRegions } from "./context.ts";
import { resolveDefinition } from "./definition.ts";
import type { BoundParameter } from "./lambda.ts";
import { bindParameters, buildLambda, buildSingleBranchMatch } from "./lambda.ts";
import { resolvePattern } from "./pattern.ts";
import { bind, createLocal, withLocalScope } from "./scope.ts";

/** A resolved statement that has not yet been joined with the rest of its block. */
type Step =
  | { readonly tag: "binding"; readonly binding: Binding; readonly region: Region }
  | {
      readonly tag: "match";
      readonly value: Expr;
      readonly pattern: CorePattern;
      readonly region: Region;
    }
  | {
      readonly tag: "left-apply";
      readonly value: Expr;
      readonly appendsToCall: boolean;
      readonly params: readonly BoundParameter[];
      readonly region: Region;
    };

/**
 * Resolves the statements of a block. It uses loops instead of recursion, so that a long block cannot overflow the
 * stack.
 */
export function resolveBlock(context: ResolveContext, block: ExpressionOf<"block">): Expr {
  return withLocalScope(context.scope, () => {
    const steps = block.statements.map((statement) => resolveStatement(context, statement));
    return joinSteps(steps, context.resolveExpression(block.result), block.region);
  });
}

function resolveStatement(context: ResolveContext, statement: BlockStatement): Step {
  switch (statement.tag) {
    case "binding":
      return resolveBindingStep(context, statement);
    case "left-apply":
      return resolveLeftApplyStep(context, statement);
    case "def":
      return resolveDefStep(context, statement);
  }
}

type StatementOf<Tag extends BlockStatement["tag"]> = Extract<
  BlockStatement,
  { readonly tag: Tag }
>;

/** Resolves a binding. The value is resolved first, so it cannot refer to the name being bound. */
function resolveBindingStep(context: ResolveContext, statement: StatementOf<"binding">): Step {
  const { scope } = context;
  const { region } = statement;
  const resolved = context.resolveExpression(statement.value);
  const { bare, annotation } = splitAnnotation(scope, statement.pattern);
  const value = applyAnnotation(resolved, annotation);
  if (bare.tag !== "name" && bare.tag !== "wildcard") {
    return { tag: "match", value, pattern: resolvePattern(scope, bare), region };
  }
  const local = createLocal(scope, bare.tag === "name" ? bare.name : "_ignored", bare.region);
  bind(scope, local);
  return {
    tag: "binding",
    binding: { local, value, recursive: false, def: false, region },
    region,
  };
}

/**
 * Desugars `p <- e`. The rest of the block becomes the last argument of `e`, or the only one if `e` is
 * not a call.
 */
function resolveLeftApplyStep(context: ResolveContext, statement: StatementOf<"left-apply">): Step {
  const { pattern, value, region } = statement;
  const resolved = context.resolveExpression(value);
  const appendsToCall = value.tag === "apply" && value.style !== "operator";
  const params = bindParameters(context.scope, [pattern], pattern.region);
  return { tag: "left-apply", value: resolved, appendsToCall, params, region };
}

function resolveDefStep(context: ResolveContext, { def }: StatementOf<"def">): Step {
  const { scope } = context;
  const { region } = def;
  const local = createLocal(scope, def.name.text, def.name.region);
  bind(scope, local);
  const value = resolveDefinition(context, def);
  const recursive = scope.usedLocals.has(local.id);
  return { tag: "binding", binding: { local, value, recursive, def: true, region }, region };
}

function joinSteps(steps: readonly Step[], result: Expr, region: Region): Expr {
  let body = result;
  let bindings: Binding[] = [];
  const flushBindings = (): Expr => {
    const first = bindings.at(-1);
    if (first === undefined) return body;
    const orderedBindings = bindings.reverse();
    bindings = [];
    return {
      tag: "block",
      bindings: orderedBindings,
      body,
      region: spanRegions(first.region, region),
    };
  };
  for (const step of steps.toReversed()) {
    if (step.tag === "binding") bindings.push(step.binding);
    else body = wrapWithStep(step, flushBindings(), region);
  }
  return flushBindings();
}

function wrapWithStep(
  step: Exclude<Step, { readonly tag: "binding" }>,
  rest: Expr,
  block: Region,
): Expr {
  const { region, value } = step;
  if (step.tag === "match") {
    return buildSingleBranchMatch(value, step.pattern, rest, { origin: "bind", region });
  }
  const continuation = buildLambda(step.params, rest, {
    region: spanRegions(region, block),
    origin: "bind",
  });
  if (step.appendsToCall && value.tag === "apply") {
    return { ...value, args: [...value.args, continuation] };
  }
  return { tag: "apply", fn: value, args: [continuation], region: value.region };
}
