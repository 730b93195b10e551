import { type Int, subtract } from "../../bosatsu/evaluate/int.ts";

/**
 * The input of the admission decision, reduced to numbers: it contains no other Bosatsu value and no JSON. Keys and
 * properties are identified by index, and operations are in arrival order. Amounts are exact at any size.
 */
export type AdmissionProblem = {
  readonly keys: readonly KeyState[];
  readonly properties: readonly BalanceProperty[];
  readonly operations: readonly ProblemOperation[];
  /** The largest number of interdependent operations (a component) for which a safe order is searched. */
  readonly searchBound: number;
  /**
   * Whether an operation that moves a key further beyond a bound is deferred, and one that leaves such a key unchanged
   * is decided by its other keys. By default both are inconclusive.
   */
  readonly defersBeyondBounds?: boolean;
};

export type KeyState = {
  readonly key: string;
  readonly initial: Int;
  /** The bounds on this key, in declaration order. */
  readonly limits: readonly KeyLimit[];
  /** Set if this entry stands for a sum of keys that has a bound: the indices of the keys that it adds up. */
  readonly sumOf?: readonly number[];
};

export type KeyLimit = {
  /** The bound's name. */
  readonly name: string;
  readonly kind: "at_least" | "at_most";
  readonly limit: Int;
};

/** A predicate over the balances of some keys. It must be defined for all balances. */
export type BalanceProperty = {
  readonly name: string;
  /** `step`: must hold in every intermediate state. `commit`: must hold in the state after the whole write. */
  readonly scope: "step" | "commit";
  readonly keys: readonly number[];
  /** Tests the property. The balances are passed in the order of `keys`. */
  readonly holds: (balances: readonly Int[]) => boolean;
};

export type ProblemOperation = {
  readonly id: string;
  /** Every key that the specification names for this operation's input, each once, in declaration order. */
  readonly footprint: readonly string[];
  /** The indices of the footprint's keys that exist in the state. */
  readonly touches: readonly number[];
  /** The indices of the bounded sums that include those keys. */
  readonly sums?: readonly number[];
  /** The nonzero net changes to keys, in footprint order, followed by the net changes to bounded sums. */
  readonly effects: readonly KeyEffect[];
  /** Set when the operation is rejected or inconclusive for a reason that does not depend on the balances. */
  readonly blockedBy: BlockingReason | undefined;
};

export type KeyEffect = { readonly key: number; readonly delta: Int };

/** A condition that fails on a database row, or a limit whose value there is not a number. */
export type RowRefusal = {
  readonly cause: "condition" | "invalid limit";
  readonly name: string;
  readonly key: string;
};

/** Why an operation is inconclusive, or which domain rule rejects it. */
export type BlockingReason =
  | { readonly reason: "refused"; readonly rule: string; readonly row?: RowRefusal }
  | MovedLimit
  // A handler can write the state, but the specification declares no effects for it.
  | { readonly reason: "unclassified write"; readonly operation: string }
  // The specification declares effects for a handler that never writes the state.
  | { readonly reason: "no implementing write"; readonly operation: string }
  | { readonly reason: "unknown key"; readonly keys: readonly string[] }
  | {
      readonly reason: "initial state violates";
      readonly key: number;
      /** The names of the violated bounds and properties. The first one is reported as the reason. */
      readonly violated: readonly string[];
    }
  | {
      readonly reason: "search bound exhausted";
      readonly component: number;
      readonly size: number;
      readonly bound: number;
    };

/** Defers an operation whose writes to a database move a limit past a balance that does not itself approach it. */
export type MovedLimit = {
  readonly reason: "moved limit";
  readonly key: string;
  readonly initial: Int;
  readonly delta: Int;
  readonly limit: KeyLimit;
};

/** Returns whether the operation is inconclusive. A rejection by a rule counts as decided. */
export function isUndecided(reason: BlockingReason | undefined): boolean {
  return reason !== undefined && reason.reason !== "refused" && reason.reason !== "moved limit";
}

/** The direction of a change: debits move a balance toward its lower bound, and credits toward its upper bound. */
export type BalanceSide = "debits" | "credits";

export function getSide(delta: Int): BalanceSide {
  return delta < 0 ? "debits" : "credits";
}

export function getOppositeSide(side: BalanceSide): BalanceSide {
  return side === "debits" ? "credits" : "debits";
}

export function getMagnitude(delta: Int): Int {
  return delta < 0 ? subtract(0, delta) : delta;
}
