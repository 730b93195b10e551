import type { ConstructorRef, Expr } from "../tree/core.ts";
import type { SourceLocation } from "../tree/source.ts";
import type { Fn } from "../tree/value.ts";

/**
 * Hooks for observing values, which the test runner uses to locate assertions. Each hook is called while an expression
 * is translated to code. It may return an observer function, which receives the run-time value and must return it
 * unchanged.
 */
export type ValueHooks = {
  /**
   * Called for each use of a constructor. `args` is empty if the constructor is passed as a function instead of
   * called.
   */
  readonly onConstruct: (
    ref: ConstructorRef,
    args: readonly Expr[],
    location: SourceLocation,
  ) => Fn | undefined;
  /** Called for each item of a list literal. */
  readonly onListItem: (item: Expr, location: SourceLocation) => Fn | undefined;
};
