import type { Expr } from "../tree/core.ts";
import type { Region } from "../tree/source.ts";
import type { Expression } from "../tree/syntax.ts";
import type { ResolverScope } from "./scope.ts";

/** The context of desugaring: the scope, and the function that resolves subexpressions. */
export type ResolveContext = {
  readonly scope: ResolverScope;
  readonly resolveExpression: (expression: Expression) => Expr;
};

export type ExpressionOf<Tag extends Expression["tag"]> = Extract<
  Expression,
  { readonly tag: Tag }
>;

export function spanRegions(first: Region, last: Region): Region {
  return { start: first.start, end: last.end };
}
