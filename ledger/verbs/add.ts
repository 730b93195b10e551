import type { Event } from "@receipts/formats/ledger/events.ts";
import { labelSchema } from "@receipts/formats/ledger/events.ts";
import { isCalendarDate } from "@receipts/formats/ledger/ledger-values.ts";
import { failed } from "../api/result.ts";
import { done } from "../outcome.ts";
import type { Database } from "../store/database.ts";
import type { Forgiveness, Paying, Result, Spending, Writing, Written } from "../types.ts";
import { presentIn } from "./groups.ts";
import { equalSplit, readPayers, readSplit } from "./portions.ts";
import { readAmount } from "./read-amount.ts";
import type { Telling } from "./tell.ts";
import { tell } from "./tell.ts";

/** Records an expense. */
export function addExpense(
  database: Database,
  { group, title, amount, paid, for: shared, date }: Spending,
  writing: Writing,
): Promise<Result<Written>> {
  return tell(database, group, writing, async (telling) => {
    const total = readAmount(amount);
    if (!total.ok) return total;
    if (shared === undefined && presentIn(telling.group).length === 0) {
      return failed("nobody", `everybody has left ${telling.group.name}: say for whom it is`);
    }
    const paidBy = readPayers(paid, total.value, telling.find);
    if (!paidBy.ok) return paidBy;
    const split =
      shared === undefined
        ? done(equalSplit(presentIn(telling.group)))
        : readSplit(shared, total.value, telling.find);
    if (!split.ok) return split;
    const called = readTitle(title);
    if (!called.ok) return called;
    const day = readDay(date, telling);
    if (!day.ok) return day;
    return done([
      {
        type: "expense.created",
        ...(await telling.fact("expense")),
        expense: await telling.newId("expense"),
        version: 1,
        date: day.value,
        title: called.value,
        total: total.value,
        paidBy: paidBy.value,
        split: split.value,
      },
    ]);
  });
}

/** Records a payment between members. */
export function addPayment(
  database: Database,
  { group, from, to, amount, date }: Paying,
  writing: Writing,
): Promise<Result<Written>> {
  return tell(database, group, writing, async (telling) => {
    const between = await transferOf(telling, { from, to, amount, date });
    if (!between.ok) return between;
    const settlement = await telling.newId("payment");
    const fact = await telling.fact("payment");
    return done([{ type: "settlement.recorded", ...fact, settlement, ...between.value }]);
  });
}

/** Records that a member forgives another's debt. */
export function addForgiveness(
  database: Database,
  { group, creditor, debtor, amount, date }: Forgiveness,
  writing: Writing,
): Promise<Result<Written>> {
  return tell(database, group, writing, async (telling) => {
    const between = await transferOf(telling, { from: debtor, to: creditor, amount, date });
    if (!between.ok) return between;
    const { from, to, ...rest } = between.value;
    const event: Event = {
      type: "write_off.recorded",
      ...(await telling.fact("write-off")),
      writeOff: await telling.newId("write-off"),
      debtor: from,
      creditor: to,
      ...rest,
    };
    return done([event]);
  });
}

async function transferOf(telling: Telling, told: Omit<Paying, "group">) {
  const from = telling.find(told.from);
  if (!from.ok) return from;
  const to = telling.find(told.to);
  if (!to.ok) return to;
  const amount = readAmount(told.amount);
  if (!amount.ok) return amount;
  const date = readDay(told.date, telling);
  if (!date.ok) return date;
  return done({
    from: from.value.id,
    to: to.value.id,
    date: date.value,
    amount: amount.value,
  });
}

/** Trims and validates a title. */
export function readTitle(title: string): Result<string> {
  const read = labelSchema.safeParse(title.trim());
  if (read.success) return done(read.data);
  return failed("title", "a title is one line of 1 to 200 characters", title);
}

/** Validates a date, defaulting to today. */
export function readDay(
  date: string | undefined,
  { today }: Pick<Telling, "today">,
): Result<string> {
  if (date === undefined) return done(today);
  if (isCalendarDate(date)) return done(date);
  return failed(
    "date",
    `"${date}" is not a date: write a date that exists, such as 2026-10-03`,
    date,
  );
}
