import type { Event } from "@receipts/formats/ledger/events.ts";
import { failed } from "../api/result.ts";
import { done } from "../outcome.ts";
import type { Database } from "../store/database.ts";
import type { Editing, Result, Writing, Written } from "../types.ts";
import { readDay, readTitle } from "./add.ts";
import { amended, type Content, type Expense, isExpense, renewed, takenBack } from "./correct.ts";
import { findPast } from "./past.ts";
import { readPayers, readSplit } from "./portions.ts";
import { type Amount, readAmount } from "./read-amount.ts";
import type { Telling } from "./tell.ts";
import { tell } from "./tell.ts";

/** Changes what an entry says. What is not given stays. */
export function editEntry(
  database: Database,
  { group, entry, ...changes }: Editing,
  writing: Writing,
): Promise<Result<Written>> {
  return tell(database, group, writing, async (telling) => {
    const past = await findPast(telling, entry);
    if (!past.ok) return past;
    if (Object.values(changes).every((change) => change === undefined)) {
      return failed(
        "no_change",
        "say what is different: its title, amount, date, who paid or for whom",
      );
    }
    const { event } = past.value;
    if (!isExpense(event)) return movedAnew(event, changes, telling);
    const content = contentOf(event, changes, telling);
    return content.ok ? done([await amended(event, content.value, telling)]) : content;
  });
}

type Changes = Omit<Editing, "group" | "entry">;

function contentOf(event: Expense, changes: Changes, telling: Telling): Result<Content> {
  const total = totalOf(event.total, changes);
  if (!total.ok) return total;
  const paidBy = payersOf(event, total.value, { changes, telling });
  if (!paidBy.ok) return paidBy;
  const split = splitOf(event, total.value, { changes, telling });
  if (!split.ok) return split;
  const title = changes.title === undefined ? done(event.title) : readTitle(changes.title);
  if (!title.ok) return title;
  const date = readDay(changes.date ?? event.date, telling);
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
function totalOf(before: Amount, { amount }: Changes): Result<Amount> {
  if (amount === undefined) return done(before);
  return readAmount(/[a-z]/i.test(amount) ? amount : `${amount} ${before.currency}`);
}

type Given = { readonly changes: Changes; readonly telling: Telling };

function payersOf(
  { paidBy, total: before }: Expense,
  total: Amount,
  { changes: { paid }, telling }: Given,
): Result<Expense["paidBy"]> {
  if (paid !== undefined) return readPayers(paid, total, telling.find);
  if (isSame(before, total)) return done(paidBy);
  const [payer, ...others] = paidBy;
  if (payer !== undefined && others.length === 0) {
    return done([{ member: payer.member, minor: total.minor }]);
  }
  return failed("payer_sum", "several people paid it: say who paid how much of the new amount");
}

/** Returns the edited split. Equal parts, shares and percentages carry over to a new total; fixed amounts do not. */
function splitOf(
  { split, total: before }: Expense,
  total: Amount,
  { changes: { for: shared }, telling }: Given,
): Result<Expense["split"]> {
  if (shared !== undefined) return readSplit(shared, total, telling.find);
  const isFixed =
    split.mode === "exact" || (split.mode === "adjustments" && before.currency !== total.currency);
  if (!isFixed || isSame(before, total)) return done(split);
  return failed("exact_sum", "it was shared by amounts: say for whom the new amount is, and how");
}

function isSame(one: Amount, other: Amount): boolean {
  return one.currency === other.currency && one.minor === other.minor;
}

/** Edits a payment or similar entry by reversing it and recording a new one. */
async function movedAnew(
  event: Event,
  { title, paid, for: shared, ...changes }: Changes,
  telling: Telling,
): Promise<Result<readonly Event[]>> {
  const back = await takenBack(event, telling);
  if (back === undefined || !("amount" in event)) {
    return failed("taken_back", "this entry takes another one back: undo it, and edit that one");
  }
  if (title !== undefined || paid !== undefined || shared !== undefined) {
    return failed("no_expense", "of a payment only the amount and the date can be different");
  }
  const amount = totalOf(event.amount, changes);
  if (!amount.ok) return amount;
  const date = readDay(changes.date ?? event.date, telling);
  if (!date.ok) return date;
  const anew = { ...event, amount: amount.value, date: date.value };
  return done([back, await renewed(anew, telling, await telling.newId("anew"))]);
}
