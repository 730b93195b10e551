import type { JournalKind } from "./ledger-values.ts";

/** A kind of journal that records an entry, as opposed to reversing one. */
export type OriginalJournalKind = Exclude<JournalKind, `${string}_REVERSAL`>;

/** The kind of the journal that reverses each original kind. */
export const reversalKinds: { readonly [Kind in OriginalJournalKind]: `${Kind}_REVERSAL` } = {
  EXPENSE: "EXPENSE_REVERSAL",
  SETTLEMENT: "SETTLEMENT_REVERSAL",
  WRITE_OFF: "WRITE_OFF_REVERSAL",
  EXCHANGE: "EXCHANGE_REVERSAL",
};

export function isOriginalKind(kind: JournalKind): kind is OriginalJournalKind {
  return Object.hasOwn(reversalKinds, kind);
}
