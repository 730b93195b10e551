import type { Expr } from "../tree/core.ts";
import type { Pattern, TypeRef } from "../tree/syntax.ts";
import type { Type } from "../tree/type.ts";
import type { ResolverScope } from "./scope.ts";
import { resolveType } from "./type-ref.ts";

/** A type annotation, with its syntax and its resolved type. */
type Annotation = { readonly ref: TypeRef; readonly type: Type };

/** Splits `pattern: Type` into the pattern and the resolved type. */
export function splitAnnotation(
  scope: ResolverScope,
  pattern: Pattern,
): { readonly bare: Pattern; readonly annotation: Annotation | undefined } {
  if (pattern.tag !== "annotated") return { bare: pattern, annotation: undefined };
  const { type: ref, pattern: barePattern } = pattern;
  return { bare: barePattern, annotation: { ref, type: resolveType(scope, ref) } };
}

export function applyAnnotation(value: Expr, annotation: Annotation | undefined): Expr {
  if (annotation === undefined) return value;
  const { ref, type } = annotation;
  return { tag: "annotate", value, type, typeRegion: ref.region, region: value.region };
}
