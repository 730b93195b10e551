/** A person's positive weight in a bill. Only the ratios between the weights matter. */
export type BillPart = { readonly name: string; readonly weight: bigint };

/** A row that says who paid and for whom. Its total is scaled to `billDigits` decimals. */
export type Bill = {
  readonly row: number;
  readonly day: string;
  readonly title: string;
  readonly isPayment: boolean;
  readonly currency: string;
  /** Negative for income. */
  readonly total: bigint;
  readonly payers: readonly BillPart[];
  readonly sharers: readonly BillPart[];
};
