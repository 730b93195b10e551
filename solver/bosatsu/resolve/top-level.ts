import type { Expr, TopLevel } from "../tree/core.ts";
import type { Region } from "../tree/source.ts";
import type { Def, Pattern, Statement } from "../tree/syntax.ts";
import type { Type } from "../tree/type.ts";
import { applyAnnotation, splitAnnotation } from "./annotation.ts";
import type { ResolveContext } from "./context.ts";
import {
  markSignatureEnd,
  quantifyExpr,
  reportUnusedVariables,
  resolveDefinition,
} from "./definition.ts";
import { buildLocalExpr, buildSingleBranchMatch } from "./lambda.ts";
import { buildPredefConstructor } from "./lookup.ts";
import { resolvePattern } from "./pattern.ts";
import { getPatternNames, keepOnlyName } from "./pattern-names.ts";
import type { ResolverScope } from "./scope.ts";
import { findLocal, reserveGeneratedName, reserveUniqueName, withLocalScope } from "./scope.ts";
import { resolveType } from "./type-ref.ts";
import { declareVariables, getBoundVariables, popFrame, pushFrame } from "./type-variables.ts";

type StatementOf<Tag extends Statement["tag"]> = Extract<Statement, { readonly tag: Tag }>;

/** Resolves the values of one statement, in order; afterwards their names are in scope. */
export function resolveValueStatement(
  context: ResolveContext,
  statement: StatementOf<"binding" | "def" | "external-value">,
): readonly TopLevel[] {
  switch (statement.tag) {
    case "binding":
      return resolveBinding(context, statement);
    case "def":
      return [resolveTopLevelDef(context, statement.def, statement.region)];
    case "external-value":
      return [resolveExternal(context, statement)];
  }
}

function resolveTopLevelDef(context: ResolveContext, def: Def, region: Region): TopLevel {
  const { scope } = context;
  const sourceName = def.name.text;
  const name = reserveUniqueName(scope, sourceName);
  define(scope, sourceName, name);
  scope.usedGlobals.clear();
  const { value, broken } = quantifyFreeVariables(scope, () => resolveDefinition(context, def));
  const recursive = scope.usedGlobals.has(name);
  return { tag: "value", name, written: sourceName, value, recursive, def: true, region, broken };
}

function define(scope: ResolverScope, sourceName: string, name: string): void {
  const entry = { tag: "global", package: scope.package, name, import: undefined } as const;
  scope.values.set(sourceName, entry);
}

/** Resolves a definition, and adds one quantifier around it for all type variables that nothing inside it binds. */
function quantifyFreeVariables(
  scope: ResolverScope,
  resolveBody: () => Expr,
): { readonly value: Expr; readonly broken: boolean } {
  scope.broken = false;
  scope.variableNames.clear();
  const frame = pushFrame(scope, true);
  const body = resolveBody();
  popFrame(scope, frame);
  return { value: quantifyExpr(getBoundVariables(frame), body), broken: scope.broken };
}

// Bindings

type BoundValue = {
  readonly name: string;
  readonly written: string | undefined;
  readonly value: Expr;
  readonly broken: boolean;
};

function resolveBinding(
  context: ResolveContext,
  statement: StatementOf<"binding">,
): readonly TopLevel[] {
  const { scope } = context;
  const { region } = statement;
  const bound = bindPattern(context, statement);
  for (const { written: sourceName, name } of bound)
    if (sourceName !== undefined) define(scope, sourceName, name);
  return bound.map((it) => ({ tag: "value", ...it, recursive: false, def: false, region }));
}

/** Resolves a top-level binding. A pattern that binds at most one name produces a single top-level value. */
function bindPattern(
  context: ResolveContext,
  statement: StatementOf<"binding">,
): readonly BoundValue[] {
  const { scope } = context;
  const { pattern, region } = statement;
  const [name, ...others] = getPatternNames(pattern);
  if (others.length > 0) return buildProjections(context, statement);
  const bound = quantifyFreeVariables(scope, () => {
    const { bare: barePattern, value } = resolveAnnotatedValue(context, statement);
    if (barePattern.tag === "name" || barePattern.tag === "wildcard") return value;
    return buildProjection(context, barePattern, value, { region, name });
  });
  return [
    name === undefined
      ? { name: reserveGeneratedName(scope, "_ignored"), written: undefined, ...bound }
      : { name: reserveUniqueName(scope, name), written: name, ...bound },
  ];
}

/** Resolves a binding's value and applies its annotation, before the pattern's names are in scope. */
function resolveAnnotatedValue(
  context: ResolveContext,
  { pattern, value }: StatementOf<"binding">,
): { readonly bare: Pattern; readonly value: Expr } {
  const { scope } = context;
  const { bare: barePattern, annotation } = splitAnnotation(scope, pattern);
  markSignatureEnd(scope);
  return {
    bare: barePattern,
    value: applyAnnotation(context.resolveExpression(value), annotation),
  };
}

/** Splits a pattern with several names into a hidden value and one projection for each name. */
function buildProjections(
  context: ResolveContext,
  statement: StatementOf<"binding">,
): readonly BoundValue[] {
  const { scope } = context;
  const { region, value, pattern } = statement;
  const generatedName = reserveGeneratedName(scope, "_pattern");
  const generalized = quantifyFreeVariables(
    scope,
    () => resolveAnnotatedValue(context, statement).value,
  );
  const owner = { package: scope.package, name: generatedName };
  const scrutinee: Expr = { tag: "global", ...owner, written: generatedName, region: value.region };
  const barePattern = pattern.tag === "annotated" ? pattern.pattern : pattern;
  const projected = [...getPatternNames(barePattern)].map((name): BoundValue => {
    const projectedPattern = keepOnlyName(barePattern, name);
    const part = quantifyFreeVariables(scope, () =>
      buildProjection(context, projectedPattern, scrutinee, { region, name }),
    );
    return { name: reserveUniqueName(scope, name), written: name, ...part };
  });
  return [{ name: generatedName, written: undefined, ...generalized }, ...projected];
}

function buildProjection(
  { scope }: ResolveContext,
  pattern: Pattern,
  scrutinee: Expr,
  { region, name }: { readonly region: Region; readonly name: string | undefined },
): Expr {
  return withLocalScope(scope, () => {
    const resolved = resolvePattern(scope, pattern);
    const local = name === undefined ? undefined : findLocal(scope, name);
    const body =
      local === undefined
        ? buildPredefConstructor("Unit", region)
        : buildLocalExpr(local, local.region);
    return buildSingleBranchMatch(scrutinee, resolved, body, { origin: "bind", region });
  });
}

// Externals

function resolveExternal(
  { scope }: ResolveContext,
  statement: StatementOf<"external-value">,
): TopLevel {
  const { region, typeParameters } = statement;
  const sourceName = statement.name.text;
  scope.variableNames.clear();
  const frame = pushFrame(scope, true);
  const repeated = declareVariables(scope, frame, typeParameters ?? []);
  const type = resolveType(scope, statement.type);
  popFrame(scope, frame);
  reportUnusedVariables(scope, statement, frame, repeated);
  const name = reserveUniqueName(scope, sourceName);
  define(scope, sourceName, name);
  const vars = getBoundVariables(frame);
  const generalized: Type = vars.length === 0 ? type : { tag: "forall", vars, body: type };
  return { tag: "external", name, type: generalized, region };
}
