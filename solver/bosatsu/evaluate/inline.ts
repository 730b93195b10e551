import type { ExprOf, TopLevel } from "../tree/core.ts";
import { listExpressions, stripTypeAnnotations } from "../tree/expr-children.ts";

/** A top-level function that is short enough to inline. */
export type InlinableFunction = {
  readonly lambda: ExprOf<"lambda">;
  /** The number of expressions in the lambda. */
  readonly size: number;
};

/** The size of the largest function that is inlined. */
const sizeMax = 48;

/** The maximum total number of expressions that are inlined into one top-level value. */
export const inlinedMax = 600;

/** Allocating a frame with more slots than this costs more than the calls that inlining saves. */
export const slotsMax = 16;

/** Returns a value's lambda if it can be inlined: it must be short and not recursive. */
export function asInlinable(value: TopLevel): InlinableFunction | undefined {
  if (value.tag === "external" || value.recursive) return undefined;
  const lambda = stripTypeAnnotations(value.value);
  if (lambda.tag !== "lambda") return undefined;
  const size = listExpressions(lambda).length;
  return size > sizeMax ? undefined : { lambda, size };
}
