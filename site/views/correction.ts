import type { Language } from "@receipts/formats/site/languages.ts";
import type { Markup } from "@receipts/markup/markup.ts";
import { forgeryMessages } from "../i18n/en/forgeries.ts";
import { accumulate, renderJournalPicture } from "./journal-picture.ts";

/** A bill that one member paid and that all members share equally. */
export type CorrectedBill = {
  /** The member of each posting: the payer, and then the owner of each share. The first share is the reader's. */
  readonly members: readonly string[];
  /** The idempotency keys of the original journal, its reversal and the corrected journal. */
  readonly keys: readonly string[];
  /** The price that was first entered, in yen. */
  readonly enteredPrice: string;
  /** The reader's balance in yen just before the correction. It includes the original journal. */
  readonly balance: string;
  /** The JSON pointers to the three journals in the ledger's snapshot. */
  readonly sources: readonly string[];
};

/** The slider's range. Every price on it divides evenly among three members, so nothing is rounded. */
export const priceRange = { min: 30_000, max: 90_000, step: 3000 };

/** Returns the posted amounts of a bill's three journals: the original entry, its reversal and the corrected entry. */
export function computeCorrectionJournals(
  { members, enteredPrice }: Pick<CorrectedBill, "members" | "enteredPrice">,
  correctPrice: bigint,
): readonly (readonly bigint[])[] {
  const computeAmounts = (price: bigint) =>
    members.map((_, line) => (line === 0 ? price : -price / BigInt(members.length - 1)));
  return [BigInt(enteredPrice), -BigInt(enteredPrice), correctPrice].map(computeAmounts);
}

/** Draws the three journals above the reader's balance. */
export function renderCorrection(
  bill: CorrectedBill,
  correctPrice: bigint,
  language: Language,
): Markup {
  const messages = forgeryMessages[language];
  const journals = computeCorrectionJournals(bill, correctPrice);
  const [payer = "", ...sharers] = bill.members;
  // The balance already includes the original journal, so the first column does not change it.
  const changes = journals.map(([, share = 0n], index) => (index === 0 ? 0n : share));
  return renderJournalPicture({
    label: messages.correction.label,
    postingNames: [messages.paid(payer), ...sharers.map(messages.share)],
    journals: journals.map((amounts, index) => ({
      title: messages.correction.journals[index] ?? "",
      code: bill.keys[index] ?? "",
      source: bill.sources[index] ?? "",
      postings: amounts.map((amount) => ({ amount })),
    })),
    totals: [
      {
        name: messages.balance(sharers[0] ?? ""),
        values: accumulate(BigInt(bill.balance), changes),
        extent: BigInt(-priceRange.max / sharers.length),
      },
    ],
  });
}
