import { formatDecimal } from "@receipts/formats/ledger/minor.ts";
import type { LedgerSnapshot, SnapshotGroup } from "@receipts/formats/ledger/snapshot.ts";
import { formatThousands } from "../thousands.ts";

/** Formats minor units with thousands separators and a minus sign as wide as a digit. */
export function formatLedgerAmount(
  snapshot: LedgerSnapshot,
  currency: string,
  minor: bigint,
): string {
  const exponent = snapshot.currencies.find((entry) => entry.currency === currency)?.exponent;
  if (exponent === undefined) throw new Error(`the book does not say how to write ${currency}`);
  return formatDecimal(minor, BigInt(exponent))
    .replace(/\d+/, (integer) => formatThousands(BigInt(integer)))
    .replace(/^-/, "\u2212");
}

/** Returns a member's name, or the end of the id if the member is unknown. */
export function getMemberName(group: SnapshotGroup, member: string): string {
  return group.members.find((entry) => entry.member === member)?.name ?? shortenId(member);
}

/** Returns the end of an id. The start of a UUIDv7 is a timestamp, which several ids can share. */
export function shortenId(id: string): string {
  return `…${id.slice(-6)}`;
}
