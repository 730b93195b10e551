import type { JournalKind, PostingKind } from "@receipts/formats/ledger/ledger-values.ts";
import type { Minor } from "@receipts/formats/ledger/minor.ts";

/** A line of a journal. The amount is positive for what the member contributed, and negative for what they consumed. */
export type JournalLine = {
  readonly member: string;
  readonly kind: PostingKind;
  readonly currency: string;
  readonly amount: Minor;
};

/** A journal that has not been appended yet. */
export type JournalDraft = {
  readonly group: string;
  readonly kind: JournalKind;
  /** The idempotency key, derived from the event. See keys.ts. */
  readonly key: string;
  /** The id of the event that caused this journal. */
  readonly event: string;
  /** The date that the user gave, such as `2026-10-03`. */
  readonly date: string;
  /** The id of the journal that this one reverses. */
  readonly reverses: string | null;
  readonly lines: readonly JournalLine[];
};

/** A journal as stored in the ledger. */
export type StoredJournal = JournalDraft & { readonly journal: string };
