import type { Event } from "@receipts/formats/ledger/events.ts";
import { labelSchema } from "@receipts/formats/ledger/events.ts";
import { failed } from "../api/result.ts";
import { done } from "../outcome.ts";
import type { Database } from "../store/database.ts";
import type {
  AddInput,
  ForgiveInput,
  PayInput,
  Result,
  WriteOptions,
  WriteResult,
} from "../types.ts";
import { presentIn } from "./groups.ts";
import { equalSplit, readPayers, readSplit } from "./portions.ts";
import { readAmount } from "./read-amount.ts";
import { readDay } from "./read-day.ts";
import type { EntryContext } from "./record-entry.ts";
import { recordEntry } from "./record-entry.ts";

/** Records an expense. */
export function addExpense(
  database: Database,
  { group, title, amount, paid, for: shared, date }: AddInput,
  writing: WriteOptions,
): Promise<Result<WriteResult>> {
  return recordEntry(database, group, writing, async (context) => {
    const total = readAmount(amount, context);
    if (!total.ok) return total;
    const day = readDay(date, context);
    if (!day.ok) return day;
    const present = presentIn(context.group, day.value);
    if (shared === undefined && present.length === 0) {
      return failed(
        "nobody",
        `all members have left ${context.group.name}: specify who shares the expense`,
      );
    }
    const paidBy = readPayers(paid, total.value, context.find);
    if (!paidBy.ok) return paidBy;
    const split =
      shared === undefined
        ? done(equalSplit(present))
        : readSplit(shared, total.value, context.find);
    if (!split.ok) return split;
    const called = readTitle(title);
    if (!called.ok) return called;
    return done([
      {
        type: "expense.created",
        ...(await context.fact("expense")),
        expense: await context.newId("expense"),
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
  { group, from, to, amount, date }: PayInput,
  writing: WriteOptions,
): Promise<Result<WriteResult>> {
  return recordEntry(database, group, writing, async (context) => {
    const between = transferOf(context, { from, to, amount, date });
    if (!between.ok) return between;
    const settlement = await context.newId("payment");
    const fact = await context.fact("payment");
    return done([{ type: "settlement.recorded", ...fact, settlement, ...between.value }]);
  });
}

/** Records that a member forgives another's debt. */
export function addForgiveness(
  database: Database,
  { group, creditor, debtor, amount, date }: ForgiveInput,
  writing: WriteOptions,
): Promise<Result<WriteResult>> {
  return recordEntry(database, group, writing, async (context) => {
    const between = transferOf(context, { from: debtor, to: creditor, amount, date });
    if (!between.ok) return between;
    const { from, to, ...rest } = between.value;
    const event: Event = {
      type: "write_off.recorded",
      ...(await context.fact("write-off")),
      writeOff: await context.newId("write-off"),
      debtor: from,
      creditor: to,
      ...rest,
    };
    return done([event]);
  });
}

function transferOf(context: EntryContext, told: Omit<PayInput, "group">) {
  const from = context.find(told.from);
  if (!from.ok) return from;
  const to = context.find(told.to);
  if (!to.ok) return to;
  const amount = readAmount(told.amount, context);
  if (!amount.ok) return amount;
  const date = readDay(told.date, context);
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
  return failed("title", "a title must be one line of 1 to 200 characters", title);
}
