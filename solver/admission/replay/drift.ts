import type { SourceLocation } from "../../bosatsu/tree/source.ts";
import type { NamedOrder } from "./orders.ts";
import type { BalanceDifference } from "./step.ts";

/** The first step at which the handlers diverged from the specification. */
export type ModelDrift = BalanceDifference & {
  readonly order: "start" | "refused" | NamedOrder["name"] | "subset";
  /** Positions of the operations that ran before, in their order. */
  readonly after: readonly number[];
  /** The operation that drifted; `undefined` at the start. */
  readonly operation: number | undefined;
  readonly location: SourceLocation;
};
