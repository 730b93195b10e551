import type { Feed } from "@receipts/formats/ledger/feed.ts";
import { amountText } from "../report/words.ts";

/** The values from a journal that a feed sentence uses. */
export type Told = {
  readonly title: string;
  /** In minor units; negative for a refund. */
  readonly total: bigint;
  readonly currency: string;
  /** What came back for it in an exchange, with its currency; else empty. */
  readonly worth: string;
  /** Who paid, settled or is let off. */
  readonly from: readonly string[];
  /** Who shares, is paid, or lets go. */
  readonly to: readonly string[];
};

/**
 * A sentence for each thing that can happen. A debt that was let go must never read like a payment:
 * no money moved.
 */
export type FeedWords = {
  readonly spent: (told: Told) => string;
  readonly changed: (told: Told) => string;
  readonly deleted: (told: Told) => string;
  readonly settled: (told: Told) => string;
  readonly unsettled: (told: Told) => string;
  readonly writtenOff: (told: Told) => string;
  readonly owedAgain: (told: Told) => string;
  readonly exchanged: (told: Told) => string;
  readonly unexchanged: (told: Told) => string;
};

const english: FeedWords = {
  spent: (told) => `${spentEnglish(told)}.`,
  changed: (told) => `Corrected: ${spentEnglish(told)}.`,
  deleted: ({ title, ...told }) => `“${title}” (${amount(told)}) was deleted.`,
  settled: (told) => `${and(told.from)} paid ${and(told.to)} ${amount(told)}.`,
  unsettled: (told) =>
    `The payment of ${amount(told)} from ${and(told.from)} to ${and(told.to)} was reversed.`,
  writtenOff: (told) =>
    `${and(told.to)} forgave ${amount(told)} that ${and(told.from)} owed. No money moved.`,
  owedAgain: (told) =>
    `${and(told.from)} owes ${and(told.to)} ${amount(told)} again: the write-off was reversed.`,
  exchanged: (told) =>
    `${and(told.from)} exchanged ${amount(told)} for ${told.worth} with ${and(told.to)}.`,
  unexchanged: (told) =>
    `The exchange of ${amount(told)} for ${told.worth} between ${and([...told.from, ...told.to])} was reversed.`,
};

function spentEnglish(told: Told): string {
  const verb = told.total < 0n ? "got back" : "paid";
  return `${and(told.from)} ${verb} ${amount(told)} for “${told.title}”, shared by ${and(told.to)}`;
}

function and(names: readonly string[]): string {
  const last = names.at(-1) ?? "";
  return names.length < 2 ? last : `${names.slice(0, -1).join(", ")} and ${last}`;
}

const japanese: FeedWords = {
  spent: (told) => `${spentJapanese(told)}。`,
  changed: (told) => `訂正：${spentJapanese(told)}。`,
  deleted: ({ title, ...told }) => `「${title}」（${amount(told)}）を取り消した。`,
  settled: (told) => `${names(told.from)}が${names(told.to)}に${amount(told)}を払った。`,
  unsettled: (told) =>
    `${names(told.from)}から${names(told.to)}への支払い（${amount(told)}）を取り消した。`,
  writtenOff: (told) =>
    `${names(told.to)}は、${names(told.from)}の借り${amount(told)}を返さなくてよいことにした。お金は動いていない。`,
  owedAgain: (told) =>
    `${names(told.to)}が放棄した${names(told.from)}の借り${amount(told)}を、元に戻した。`,
  exchanged: (told) =>
    `${names(told.from)}は${names(told.to)}と、${amount(told)}を${told.worth}に両替した。`,
  unexchanged: (told) =>
    `${names([...told.from, ...told.to])}の両替（${amount(told)}を${told.worth}に）を取り消した。`,
};

function spentJapanese(told: Told): string {
  const paid = told.total < 0n ? "の返金を受け" : "を払い";
  return `${names(told.from)}が「${told.title}」で${amount(told)}${paid}、${names(told.to)}で分けた`;
}

function names(people: readonly string[]): string {
  return people.join("・");
}

/** Formats the absolute amount. The sentence's verb gives the direction. */
function amount({
  total,
  currency,
}: {
  readonly total: bigint;
  readonly currency: string;
}): string {
  return amountText(total < 0n ? -total : total, currency);
}

export const feedWords: Readonly<Record<Feed["language"], FeedWords>> = {
  en: english,
  ja: japanese,
};
