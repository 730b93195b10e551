import type { Book, BookGroup } from "@receipts/formats/ledger/book.ts";
import { decimalText } from "@receipts/formats/ledger/minor.ts";
import { grouped } from "./yen.ts";

/** Formats minor units with thousands separators and a minus sign as wide as a digit. */
export function amountText(book: Book, currency: string, minor: bigint): string {
  const exponent = book.currencies.find((it) => it.currency === currency)?.exponent;
  if (exponent === undefined) throw new Error(`the book does not say how to write ${currency}`);
  return decimalText(minor, BigInt(exponent))
    .replace(/\d+/, (whole) => grouped(BigInt(whole)))
    .replace(/^-/, "\u2212");
}

/** Returns a member's name, or the end of the id if the member is unknown. */
export function memberName(group: BookGroup, member: string): string {
  return group.members.find((it) => it.member === member)?.name ?? `…${member.slice(-6)}`;
}
