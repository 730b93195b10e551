import type { Event } from "@receipts/formats/ledger/events.ts";
import type { Money, PostingKind } from "@receipts/formats/ledger/ledger-values.ts";
import { isMinor, toMinor } from "@receipts/formats/ledger/minor.ts";
import { failure, type Result, success } from "@receipts/formats/result.ts";
import type { MemberShare } from "../money/apportion.ts";
import { convertAmount } from "../money/convert.ts";
import { findWithdrawalBefore, getCurrencyExponent } from "../money/currency.ts";
import type { MoneyProblem } from "../money/problem.ts";
import { splitAmount, validatePayers } from "../money/split.ts";
import type { JournalLine } from "./draft.ts";

/** The reason why lines cannot form a journal. */
export type PostingProblem =
  | MoneyProblem
  | { readonly code: "unbalanced"; readonly currency: string; readonly sum: bigint }
  | { readonly code: "no_lines" }
  /** A transfer needs two different members and a positive amount. A negative amount would be a reversal. */
  | { readonly code: "same_member"; readonly member: string }
  | { readonly code: "not_positive"; readonly amount: bigint };

/** An event that creates postings, as opposed to one that reverses stored postings. */
export type PostingEvent = Exclude<
  Event,
  { readonly type: `${string}.deleted` | `${string}.reversed` }
>;

export function createsPostings(event: Event): event is PostingEvent {
  return !/\.(?:deleted|reversed)$/.test(event.type);
}

type LinesResult = Result<readonly JournalLine[], PostingProblem>;

/**
 * Builds an event's journal lines in a deterministic order, and checks that they sum to zero. This check needs no
 * transaction; the database repeats it later. Verification calls this for stored events, so an event that any release
 * accepted must keep giving the same lines.
 */
export function buildPostings(event: PostingEvent): LinesResult {
  const lines = buildLines(event);
  if (!lines.ok) return lines;
  const problem = validateLines(lines.value);
  return problem === undefined ? lines : failure(problem);
}

/** Returns the lines that reverse these: the same members and kinds, with every amount negated. */
export function negateLines(lines: readonly JournalLine[]): readonly JournalLine[] {
  return lines.map((line) => ({ ...line, amount: toMinor(-line.amount) }));
}

/**
 * Returns the reason why these lines cannot form a journal, or undefined if they are valid. The lines must sum to zero
 * in each currency.
 */
export function validateLines(lines: readonly JournalLine[]): PostingProblem | undefined {
  if (lines.length === 0) return { code: "no_lines" };
  const sums = new Map<string, bigint>();
  for (const { currency, amount } of lines) {
    if (!isMinor(amount)) return { code: "out_of_range", value: amount, currency };
    sums.set(currency, (sums.get(currency) ?? 0n) + amount);
  }
  for (const [currency, sum] of sums) {
    if (sum !== 0n) return { code: "unbalanced", currency, sum };
  }
  return undefined;
}

function buildLines(event: PostingEvent): LinesResult {
  switch (event.type) {
    case "expense.created":
    case "expense.amended":
      return buildExpenseLines(event);
    case "settlement.recorded":
      return buildTransferLines(event.amount, {
        credit: { member: event.from, kind: "SETTLE_PAY" },
        debit: { member: event.to, kind: "SETTLE_RECEIVE" },
      });
    case "write_off.recorded":
      return buildTransferLines(event.amount, {
        credit: { member: event.debtor, kind: "WRITE_OFF_DEBTOR" },
        debit: { member: event.creditor, kind: "WRITE_OFF_CREDITOR" },
      });
    case "exchange.recorded":
      return buildExchangeLines(event);
  }
}

/** Builds the lines of an exchange: one balanced pair per currency. */
function buildExchangeLines({
  from,
  to,
  date,
  amount,
  into,
  rate,
}: Extract<PostingEvent, { readonly type: "exchange.recorded" }>): LinesResult {
  const { currency, minor } = amount;
  if (currency === into) return failure({ code: "same_currency", currency });
  const converted = convertAmount(amount, into, rate);
  if (!converted.ok) return converted;
  const withdrawalMonth = findWithdrawalBefore(date, into);
  if (withdrawalMonth !== undefined)
    return failure({ code: "former_currency", currency: into, ended: withdrawalMonth });
  const outgoing = buildExchangePair(amount, from, to);
  if (!outgoing.ok) return outgoing;
  if (converted.value.minor === 0n) {
    return failure({ code: "worth_nothing", minor, currency, into, rate });
  }
  const incoming = buildExchangePair(converted.value, to, from);
  return incoming.ok ? success([...outgoing.value, ...incoming.value]) : incoming;
}

function buildExchangePair(amount: Money, from: string, to: string): LinesResult {
  return buildTransferLines(amount, {
    credit: { member: from, kind: "EXCHANGE_GIVE" },
    debit: { member: to, kind: "EXCHANGE_TAKE" },
  });
}

function buildExpenseLines({
  expense,
  date,
  total,
  paidBy,
  split: splitRule,
}: Extract<PostingEvent, { readonly type: "expense.created" | "expense.amended" }>): LinesResult {
  const { currency } = total;
  if (getCurrencyExponent(currency) === undefined)
    return failure({ code: "unknown_currency", currency });
  // Only expenses are rejected: a debt in a withdrawn currency can still be paid, exchanged or forgiven.
  const withdrawalMonth = findWithdrawalBefore(date, currency);
  if (withdrawalMonth !== undefined)
    return failure({ code: "former_currency", currency, ended: withdrawalMonth });
  const payers = validatePayers(total.minor, paidBy);
  if (!payers.ok) return payers;
  const shares = splitAmount(total.minor, splitRule, expense);
  if (!shares.ok) return shares;
  return success([
    ...toLines(payers.value, "EXPENSE_PAID", currency),
    ...toLines(
      shares.value.map(({ member, amount }) => ({ member, amount: -amount })),
      "EXPENSE_SHARE",
      currency,
    ),
  ]);
}

/**
 * Turns nonzero shares into journal lines. `toMinor` cannot fail here, because each share is no larger than the total,
 * which is in range.
 */
function toLines(
  parts: readonly MemberShare[],
  kind: PostingKind,
  currency: string,
): readonly JournalLine[] {
  return parts
    .filter(({ amount }) => amount !== 0n)
    .map(({ member, amount }) => ({ member, kind, currency, amount: toMinor(amount) }));
}

type TransferParty = { readonly member: string; readonly kind: PostingKind };

function buildTransferLines(
  { currency, minor }: Money,
  { credit, debit }: { readonly credit: TransferParty; readonly debit: TransferParty },
): LinesResult {
  if (getCurrencyExponent(currency) === undefined)
    return failure({ code: "unknown_currency", currency });
  if (credit.member === debit.member)
    return failure({ code: "same_member", member: credit.member });
  if (minor <= 0n) return failure({ code: "not_positive", amount: minor });
  return success([
    { ...credit, currency, amount: minor },
    { ...debit, currency, amount: toMinor(-minor) },
  ]);
}
