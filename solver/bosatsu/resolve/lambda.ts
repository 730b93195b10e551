import type { CorePattern, Expr, Local, MatchOrigin, Parameter } from "../tree/core.ts";
import type { Region } from "../tree/source.ts";
import type { Pattern } from "../tree/syntax.ts";
import type { Type } from "../tree/type.ts";
import { arityMax } from "../tree/type.ts";
import { splitAnnotation } from "./annotation.ts";
import type { ResolveContext } from "./context.ts";
import { getEvidentType } from "./evident-type.ts";
import { resolvePattern } from "./pattern.ts";
import type { ResolverScope } from "./scope.ts";
import { bind, createLocal, report, withLocalScope } from "./scope.ts";

type PatternOrigin = Extract<MatchOrigin, "parameter" | "bind" | "for">;

/** The source region of a function, and the construct that it comes from. */
type LambdaOrigin = { readonly region: Region; readonly origin: PatternOrigin };

/** A parameter. If its source pattern is more than a plain name, `pattern` is the pattern to match it against. */
export type BoundParameter = {
  readonly parameter: Parameter;
  readonly pattern: CorePattern | undefined;
};

/** Resolves a lambda with the given parameter patterns. `body` is resolved with their names in scope. */
export function resolveLambda(
  { scope }: ResolveContext,
  patterns: readonly Pattern[],
  lambdaOrigin: LambdaOrigin,
  body: () => Expr,
): Expr {
  return withLocalScope(scope, () => {
    const params = bindParameters(scope, patterns, lambdaOrigin.region);
    return buildLambda(params, body(), lambdaOrigin);
  });
}

/** Puts the names of all patterns into scope, from left to right. */
export function bindParameters(
  scope: ResolverScope,
  patterns: readonly Pattern[],
  region: Region,
): readonly BoundParameter[] {
  if (patterns.length > arityMax) {
    report(scope, region, { code: "InvalidArity", actual: patterns.length, max: arityMax });
  }
  return patterns.map((pattern) => bindParameter(scope, pattern));
}

/** Returns the lambda around a body that was resolved with these parameters in scope. */
export function buildLambda(
  params: readonly BoundParameter[],
  body: Expr,
  { region, origin }: LambdaOrigin,
): Expr {
  const inner = params.reduceRight<Expr>((rest, { parameter, pattern }) => {
    if (pattern === undefined) return rest;
    return buildSingleBranchMatch(buildLocalExpr(parameter.local, pattern.region), pattern, rest, {
      origin,
      region,
    });
  }, body);
  return { tag: "lambda", params: params.map(({ parameter }) => parameter), body: inner, region };
}

function bindParameter(scope: ResolverScope, pattern: Pattern): BoundParameter {
  const { bare: barePattern, annotation } = splitAnnotation(scope, pattern);
  if (barePattern.tag !== "name") return bindPatternParameter(scope, barePattern, annotation?.type);
  const local = createLocal(scope, barePattern.name, barePattern.region);
  bind(scope, local);
  return { parameter: { local, type: annotation?.type }, pattern: undefined };
}

/**
 * Binds a parameter whose pattern is not a plain name. `p as x` becomes the parameter `x`, matched against `p`. Other
 * patterns get a generated name.
 */
function bindPatternParameter(
  scope: ResolverScope,
  pattern: Pattern,
  annotatedType: Type | undefined,
): BoundParameter {
  const resolved = resolvePattern(scope, pattern);
  const type = annotatedType ?? getEvidentType(resolved);
  if (resolved.tag === "as") {
    return { parameter: { local: resolved.local, type }, pattern: omitWildcard(resolved.pattern) };
  }
  const local = createLocal(scope, "_argument", pattern.region);
  return { parameter: { local, type }, pattern: omitWildcard(resolved) };
}

/** Returns `undefined` for `_`, which needs no match. */
function omitWildcard(pattern: CorePattern): CorePattern | undefined {
  return pattern.tag === "wildcard" ? undefined : pattern;
}

/** Builds a reference to a local, without marking it as used by the program. */
export function buildLocalExpr(local: Local, region: Region): Expr {
  return { tag: "local", id: local.id, name: local.name, region };
}

/** Builds a match with one branch, which is how every pattern outside a `match` is desugared. */
export function buildSingleBranchMatch(
  scrutinee: Expr,
  pattern: CorePattern,
  body: Expr,
  { origin, region }: { readonly origin: MatchOrigin; readonly region: Region },
): Expr {
  const patternRegion = pattern.region;
  const branch = { pattern, guard: undefined, body, patternRegion, region };
  return { tag: "match", origin, scrutinee, branches: [branch], region };
}
