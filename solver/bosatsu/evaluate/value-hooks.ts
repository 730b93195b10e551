import type { ConstructorRef, Expr } from "../tree/core.ts";
import type { SourceLocation } from "../tree/source.ts";
import type { Fn } from "../tree/value.ts";

/**
 * Hooks for observing values, which tests use to locate assertions. Each is called during translation,
 * and may return a function that receives the run-time value and must return it.
 */
export type ValueHooks = {
  /** Called for each use of a constructor; `args` is empty where it is passed as a function. */
  readonly onConstruct: (
    ref: ConstructorRef,
    args: readonly Expr[],
    location: SourceLocation,
  ) => Fn | undefined;
  /** Called for each item of a list literal. */
  readonly onListItem: (item: Expr, location: SourceLocation) => Fn | undefined;
};
