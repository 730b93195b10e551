import type { Feed } from "@receipts/formats/ledger/feed.ts";
import { joinWithAnd } from "@receipts/formats/text/join-with-and.ts";
import { formatMoney } from "../messages/problem-messages.ts";

/** The values from a journal that a feed sentence uses. */
export type FeedValues = {
  readonly title: string;
  /** In minor units; negative for a refund. */
  readonly total: bigint;
  readonly currency: string;
  /** For an exchange, the amount received with its currency. Otherwise empty. */
  readonly exchangedFor: string;
  /** The members who paid, or whose debt is forgiven. */
  readonly from: readonly string[];
  /** The members who share the expense, receive the payment or forgive the debt. */
  readonly to: readonly string[];
};

/** A message for each kind of entry. A write-off must never read like a payment, because no money moved. */
export type FeedMessages = {
  readonly expense: (values: FeedValues) => string;
  readonly expenseAmended: (values: FeedValues) => string;
  readonly expenseDeleted: (values: FeedValues) => string;
  readonly settlement: (values: FeedValues) => string;
  readonly settlementReversed: (values: FeedValues) => string;
  readonly writeOff: (values: FeedValues) => string;
  readonly writeOffReversed: (values: FeedValues) => string;
  readonly exchange: (values: FeedValues) => string;
  readonly exchangeReversed: (values: FeedValues) => string;
};

const english: FeedMessages = {
  expense: (values) => `${formatExpenseEnglish(values)}.`,
  expenseAmended: (values) => `Corrected: ${formatExpenseEnglish(values)}.`,
  expenseDeleted: ({ title, ...values }) => `“${title}” (${formatTotal(values)}) was deleted.`,
  settlement: (values) =>
    `${joinWithAnd(values.from)} paid ${joinWithAnd(values.to)} ${formatTotal(values)}.`,
  settlementReversed: (values) =>
    `The payment of ${formatTotal(values)} from ${joinWithAnd(values.from)} to ${joinWithAnd(values.to)} was reversed.`,
  writeOff: (values) =>
    `${joinWithAnd(values.to)} forgave ${formatTotal(values)} that ${joinWithAnd(values.from)} owed. No money moved.`,
  writeOffReversed: (values) =>
    `${joinWithAnd(values.from)} owes ${joinWithAnd(values.to)} ${formatTotal(values)} again: the write-off was reversed.`,
  exchange: (values) =>
    `${joinWithAnd(values.from)} exchanged ${formatTotal(values)} for ${values.exchangedFor} with ${joinWithAnd(values.to)}.`,
  exchangeReversed: (values) =>
    `The exchange of ${formatTotal(values)} for ${values.exchangedFor} between ${joinWithAnd([...values.from, ...values.to])} was reversed.`,
};

function formatExpenseEnglish(values: FeedValues): string {
  const verb = values.total < 0n ? "got back" : "paid";
  return `${joinWithAnd(values.from)} ${verb} ${formatTotal(values)} for “${values.title}”, shared by ${joinWithAnd(values.to)}`;
}

const japanese: FeedMessages = {
  expense: (values) => `${formatExpenseJapanese(values)}。`,
  expenseAmended: (values) => `訂正：${formatExpenseJapanese(values)}。`,
  expenseDeleted: ({ title, ...values }) => `「${title}」（${formatTotal(values)}）を取り消した。`,
  settlement: (values) =>
    `${joinJapanese(values.from)}が${joinJapanese(values.to)}に${formatTotal(values)}を払った。`,
  settlementReversed: (values) =>
    `${joinJapanese(values.from)}から${joinJapanese(values.to)}への支払い（${formatTotal(values)}）を取り消した。`,
  writeOff: (values) =>
    `${joinJapanese(values.to)}は、${joinJapanese(values.from)}の借り${formatTotal(values)}を返さなくてよいことにした。お金は動いていない。`,
  writeOffReversed: (values) =>
    `${joinJapanese(values.to)}が放棄した${joinJapanese(values.from)}の借り${formatTotal(values)}を、元に戻した。`,
  exchange: (values) =>
    `${joinJapanese(values.from)}は${joinJapanese(values.to)}と、${formatTotal(values)}を${values.exchangedFor}に両替した。`,
  exchangeReversed: (values) =>
    `${joinJapanese([...values.from, ...values.to])}の両替（${formatTotal(values)}を${values.exchangedFor}に）を取り消した。`,
};

function formatExpenseJapanese(values: FeedValues): string {
  const paid = values.total < 0n ? "の返金を受け" : "を払い";
  return `${joinJapanese(values.from)}が「${values.title}」で${formatTotal(values)}${paid}、${joinJapanese(values.to)}で分けた`;
}

function joinJapanese(people: readonly string[]): string {
  return people.join("・");
}

/** Formats the absolute amount. The sentence's verb gives the direction. */
function formatTotal({
  total,
  currency,
}: {
  readonly total: bigint;
  readonly currency: string;
}): string {
  return formatMoney(total < 0n ? -total : total, currency);
}

export const feedMessages: Readonly<Record<Feed["language"], FeedMessages>> = {
  en: english,
  ja: japanese,
};
