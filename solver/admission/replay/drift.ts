import type { SourceLocation } from "../../bosatsu/tree/source.ts";
import type { NamedOrder } from "./orders.ts";
import type { BalanceDifference } from "./step.ts";

/** The first step at which the handlers' behavior diverged from the specification. */
export type ModelDrift = BalanceDifference & {
  /**
   * Where the drift was found: in the initial state, while running a rejected operation, in a named order of all
   * admitted operations, or while replaying a subset of them.
   */
  readonly order: "start" | "refused" | NamedOrder["name"] | "subset";
  /** The indices of the operations that ran before the drift, in execution order. */
  readonly precedingOperations: readonly number[];
  /** The index of the operation that drifted, or `undefined` if the initial state already differs. */
  readonly operation: number | undefined;
  readonly location: SourceLocation;
};
