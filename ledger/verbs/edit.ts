import type { Event } from "@receipts/formats/ledger/events.ts";
import { failed } from "../api/result.ts";
import { done } from "../outcome.ts";
import type { Database } from "../store/database.ts";
import type { EditInput, Result, WriteOptions, WriteResult } from "../types.ts";
import { readTitle } from "./add.ts";
import { findPast } from "./past.ts";
import { readPayers, readSplit } from "./portions.ts";
import { type Amount, readAmount } from "./read-amount.ts";
import { readDay } from "./read-day.ts";
import type { EntryContext } from "./record-entry.ts";
import { recordEntry } from "./record-entry.ts";
import { amended, type Content, type Expense, isExpense, renewed, reversalOf } from "./revise.ts";
import { restoredId } from "./seeded-ids.ts";

/** Changes what an entry says. What is not given stays. */
export function editEntry(
  database: Database,
  { group, entry, ...changes }: EditInput,
  writing: WriteOptions,
): Promise<Result<WriteResult>> {
  return recordEntry(database, group, writing, async (context) => {
    const past = await findPast(context, entry);
    if (!past.ok) return past;
    if (Object.values(changes).every((change) => change === undefined)) {
      return failed(
        "no_change",
        "nothing to change: specify a new title, amount, date, payer or split",
      );
    }
    const { event } = past.value;
    if (!isExpense(event)) return movedAnew(event, changes, context);
    const content = contentOf(event, changes, context);
    if (!content.ok) return content;
    return done([amended(event, content.value, await context.fact("amendment"))]);
  });
}

type Changes = Omit<EditInput, "group" | "entry">;

function contentOf(event: Expense, changes: Changes, context: EntryContext): Result<Content> {
  const total = totalOf(event.total, changes, context);
  if (!total.ok) return total;
  const paidBy = payersOf(event, total.value, { changes, context });
  if (!paidBy.ok) return paidBy;
  const split = splitOf(event, total.value, { changes, context });
  if (!split.ok) return split;
  const title = changes.title === undefined ? done(event.title) : readTitle(changes.title);
  if (!title.ok) return title;
  const date = readDay(changes.date ?? event.date, context);
  if (!date.ok) return date;
  return done({
    date: date.value,
    title: title.value,
    total: total.value,
    paidBy: paidBy.value,
    split: split.value,
  });
}

/** Returns the edited total. An amount without a currency keeps the old one. */
function totalOf(before: Amount, { amount }: Changes, context: EntryContext): Result<Amount> {
  if (amount === undefined) return done(before);
  return readAmount(amount, { ...context, preferred: before.currency });
}

type Given = { readonly changes: Changes; readonly context: EntryContext };

function payersOf(
  { paidBy, total: before }: Expense,
  total: Amount,
  { changes: { paid }, context }: Given,
): Result<Expense["paidBy"]> {
  if (paid !== undefined) return readPayers(paid, total, context.find);
  if (isSame(before, total)) return done(paidBy);
  const [payer, ...others] = paidBy;
  if (payer !== undefined && others.length === 0) {
    return done([{ member: payer.member, minor: total.minor }]);
  }
  return failed(
    "payer_sum",
    "the expense has several payers: specify how much each paid of the new amount",
  );
}

/** Returns the edited split. Equal parts, shares and percentages carry over to a new total; fixed amounts do not. */
function splitOf(
  { split, total: before }: Expense,
  total: Amount,
  { changes: { for: shared }, context }: Given,
): Result<Expense["split"]> {
  if (shared !== undefined) return readSplit(shared, total, context.find);
  const isFixed =
    split.mode === "exact" || (split.mode === "adjustments" && before.currency !== total.currency);
  if (!isFixed || isSame(before, total)) return done(split);
  return failed(
    "exact_sum",
    "the expense was split by exact amounts: specify how to split the new amount",
  );
}

function isSame(one: Amount, other: Amount): boolean {
  return one.currency === other.currency && one.minor === other.minor;
}

/** Edits a payment or similar entry by reversing it and recording a new one. */
async function movedAnew(
  event: Event,
  { title, paid, for: shared, ...changes }: Changes,
  context: EntryContext,
): Promise<Result<readonly Event[]>> {
  if (!("amount" in event)) {
    return failed("taken_back", "this entry is a reversal: undo it, then edit the restored entry");
  }
  if (title !== undefined || paid !== undefined || shared !== undefined) {
    return failed("no_expense", "only the amount and date of a payment can be edited");
  }
  const amount = totalOf(event.amount, changes, context);
  if (!amount.ok) return amount;
  const date = readDay(changes.date ?? event.date, context);
  if (!date.ok) return date;
  const anew = { ...event, amount: amount.value, date: date.value };
  const reversal = reversalOf(event, await context.fact("correction"));
  return done([
    reversal,
    renewed(anew, await context.fact("again"), await restoredId(reversal.id)),
  ]);
}
