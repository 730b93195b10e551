/** An amount for one person. People are numbered from 0, in the order of their columns. */
export type PersonAmount = { readonly person: number; readonly amount: bigint };

/** The entry that a row describes, in minor units. */
export type ImportEntry = {
  readonly row: number;
  /** The entry's id in the ledger that exported it. */
  readonly id?: string | undefined;
  readonly day: string;
  readonly title: string;
  readonly currency: string;
} /** For a forgiven debt, the debtor is `from`, like the payer of a payment. */ & (
  | { readonly kind: "payment" | "forgiven"; readonly transfers: readonly ImportTransfer[] }
  /** `from` gives `amount` to `to`, and gets `receivedAmount` in the currency `into`. */
  | ({
      readonly kind: "exchange";
      readonly into: string;
      readonly receivedAmount: bigint;
    } & ImportTransfer)
  | {
      readonly kind: "expense";
      readonly cost: bigint;
      readonly paid: readonly PersonAmount[];
      /** Each person's share of the cost. */
      readonly owed: readonly PersonAmount[];
      /**
       * The unrounded shares, for use as weights. They are set only if a share is not a whole number of minor units,
       * such as a third of a yen.
       */
      readonly shares?: readonly PersonAmount[];
    }
);

export type ImportTransfer = {
  readonly from: number;
  readonly to: number;
  readonly amount: bigint;
};
