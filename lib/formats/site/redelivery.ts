// The result of `race-ledger redeliver`, which the ledger article's figure plays.

/** Send the bill, send its correction, let the retry period pass, or retry a parked event. */
export const redeliveryActions = ["bill", "correction", "wait", "retry"] as const;
export type RedeliveryAction = (typeof redeliveryActions)[number];

/** One sender keeps the bill's ID, and the other makes a new one for each attempt. */
export const redeliverySenders = ["sameId", "newId"] as const;
export type RedeliverySender = (typeof redeliverySenders)[number];

/** The ledger after the relay has caught up. Amounts are the first member's, in minor units. */
export type RedeliveryLedger = {
  /** In a key, a letter stands for each bill's ID. */
  readonly journals: readonly { readonly key: string; readonly share: string }[];
  readonly balance: string;
  readonly waiting: number;
  readonly parked: number;
};

export type RedeliveryState = RedeliveryLedger & {
  /** The index of the state that each possible action leads to. */
  readonly next: Partial<Record<RedeliveryAction, number>>;
};

export type Redelivery = {
  /** The first state of each sender is the empty ledger. */
  readonly states: Readonly<Record<RedeliverySender, readonly RedeliveryState[]>>;
  /** The verifier's findings on the journals of all states. */
  readonly findings: readonly string[];
  readonly changedByRebuild: number;
};
