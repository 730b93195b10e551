import { formatDecimal } from "@receipts/formats/ledger/format-decimal.ts";
import type {
  LedgerSnapshot,
  SnapshotGroup,
  SnapshotJournal,
} from "@receipts/formats/ledger/snapshot.ts";
import { formatThousands } from "@receipts/formats/text/thousands.ts";
import type { LedgerText } from "./english.ts";

/** Formats minor units with thousands separators and a minus sign as wide as a digit. */
export function formatLedgerAmount(
  snapshot: LedgerSnapshot,
  currency: string,
  minor: bigint,
): string {
  const exponent = snapshot.currencies.find((entry) => entry.currency === currency)?.exponent;
  if (exponent === undefined) throw new Error(`the book does not say how to write ${currency}`);
  return formatThousands(formatDecimal(minor, BigInt(exponent))).replace(/^-/, "\u2212");
}

/** Returns the labels for the kinds of a journal and its postings. An expense with a negative total is a refund. */
export function getKindLabels({ kind, postings }: SnapshotJournal, messages: LedgerText) {
  const paid = postings
    .filter((posting) => posting.kind === "EXPENSE_PAID")
    .reduce((sum, { minor }) => sum + minor, 0n);
  const isRefund = kind === "EXPENSE_REVERSAL" ? paid > 0n : paid < 0n;
  return {
    ...messages.journals,
    ...messages.postings,
    ...(isRefund && messages.refund),
    ...(kind === "WRITE_OFF_REVERSAL" && messages.reversedWriteOff),
  };
}

/** Returns a member's name, or the end of the id if the member is unknown. */
export function getMemberName(group: SnapshotGroup, member: string): string {
  return group.members.find((entry) => entry.member === member)?.name ?? shortenId(member);
}

/** Returns the end of an id. The start of a UUIDv7 is a timestamp, which several ids can share. */
export function shortenId(id: string): string {
  return `…${id.slice(-6)}`;
}
