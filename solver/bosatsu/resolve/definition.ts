import type { Expr } from "../tree/core.ts";
import type { Def } from "../tree/syntax.ts";
import type { BoundVariable } from "../tree/type.ts";
import { applyAnnotation } from "./annotation.ts";
import type { ResolveContext } from "./context.ts";
import { bindParameters, buildLambda } from "./lambda.ts";
import type { ResolverScope, VariableFrame } from "./scope.ts";
import { report, withLocalScope } from "./scope.ts";
import { resolveType } from "./type-ref.ts";
import { declareVariables, getBoundVariables, popFrame, pushFrame } from "./type-variables.ts";

/** Desugars a def to a lambda. Its name must be in scope already. */
export function resolveDefinition(context: ResolveContext, def: Def): Expr {
  const { scope } = context;
  const frame = pushFrame(scope, def.typeParameters === undefined);
  const repeated = declareVariables(scope, frame, def.typeParameters ?? []);
  const value = withLocalScope(scope, () => buildCurriedLambda(context, def));
  popFrame(scope, frame);
  if (def.typeParameters !== undefined) reportUnusedVariables(scope, def, frame, repeated);
  return quantifyExpr(getBoundVariables(frame), value);
}

/** Builds one lambda for each parameter group. */
function buildCurriedLambda(context: ResolveContext, def: Def): Expr {
  const { scope } = context;
  const groups = def.groups.map((group) => bindParameters(scope, group, def.region));
  const annotation = def.result && { ref: def.result, type: resolveType(scope, def.result) };
  markSignatureEnd(scope);
  const typed = applyAnnotation(context.resolveExpression(def.body), annotation);
  const lambdaOrigin = { region: def.region, origin: "parameter" } as const;
  return groups.reduceRight((rest, params) => buildLambda(params, rest, lambdaOrigin), typed);
}

/** Marks the end of a signature. Nested defs do not share type variables that first appear after it. */
export function markSignatureEnd(scope: ResolverScope): void {
  const owner = scope.frames.findLast(({ allowsImplicitVariables }) => allowsImplicitVariables);
  if (owner !== undefined) owner.part = "body";
}

export function reportUnusedVariables(
  scope: ResolverScope,
  def: Pick<Def, "name" | "region">,
  { variables }: VariableFrame,
  repeated: readonly string[],
): void {
  const unused = [...variables.values()]
    .filter(({ used }) => !used)
    .map(({ sourceName }) => sourceName);
  if (unused.length === 0 && repeated.length === 0) return;
  const name = def.name.text;
  report(scope, def.region, { code: "InvalidDefTypeParameters", name, unused, repeated });
}

/**
 * Wraps an expression in a `generic` node that quantifies the given type variables. Returns it unchanged if there are
 * none.
 */
export function quantifyExpr(vars: readonly BoundVariable[], body: Expr): Expr {
  return vars.length === 0 ? body : { tag: "generic", vars, body, region: body.region };
}
