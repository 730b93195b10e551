import type { Event, ExpenseAmended, ExpenseCreated } from "@receipts/formats/ledger/events.ts";
import { readEvent } from "../delivery/relay.ts";
import { exchangeKey, expenseKey, settlementKey, writeOffKey } from "../journal/keys.ts";
import { done } from "../outcome.ts";
import type { Database, Session } from "../store/database.ts";
import { onlyRow, textOf } from "../store/row.ts";
import type { EntrySelector, Result, WriteOptions, WriteResult } from "../types.ts";
import { findPast } from "./past.ts";
import type { WriteContext } from "./record-entry.ts";
import { recordEntry } from "./record-entry.ts";
import { idsFrom } from "./seeded-ids.ts";

/** Undoes an entry, by default the last: reverses an addition, reverts an edit or restores a deletion. */
export function undoEntry(
  database: Database,
  { group, entry }: EntrySelector,
  writing: WriteOptions,
): Promise<Result<WriteResult>> {
  return recordEntry(database, group, writing, async (context) => {
    const past = await findPast(context, entry);
    if (!past.ok) return past;
    const { event } = past.value;
    if (event.type !== "expense.amended") {
      return done([(await takenBack(event, context)) ?? (await again(event, context))]);
    }
    const before = await eventBehind(context, expenseKey(event.expense, event.version - 1));
    if (!isExpense(before)) throw new Error(`${event.id} amends an event of type ${before.type}`);
    return done([await amended(event, before, context)]);
  });
}

/** Takes an entry back, whatever it has been changed to. */
export function deleteEntry(
  database: Database,
  { group, entry }: EntrySelector & { readonly entry: string },
  writing: WriteOptions,
): Promise<Result<WriteResult>> {
  return recordEntry(database, group, writing, async (context) => {
    const past = await findPast(context, entry);
    if (!past.ok) return past;
    const { event } = past.value;
    return done([(await takenBack(event, context)) ?? (await again(event, context))]);
  });
}

/** One version of an expense. */
export type Expense = ExpenseCreated | ExpenseAmended;

export function isExpense(event: Event): event is Expense {
  return event.type === "expense.created" || event.type === "expense.amended";
}

/** An expense without its id and version. */
export type Content = Pick<Expense, "date" | "title" | "total" | "paidBy" | "split">;

/** Returns the event that amends an expense to this content. */
export async function amended(
  { expense, version }: Expense,
  { date, title, total, paidBy, split }: Content,
  { fact }: WriteContext,
): Promise<Event> {
  const content = { date, title, total, paidBy, split };
  const told = await fact("amendment");
  return { type: "expense.amended", ...told, expense, version: version + 1, ...content };
}

/** Returns the event that reverses `event`, or undefined if that is itself a reversal. */
export async function takenBack(event: Event, { fact }: WriteContext): Promise<Event | undefined> {
  const told = await fact("correction");
  switch (event.type) {
    case "expense.created":
    case "expense.amended":
      return { type: "expense.deleted", ...told, expense: event.expense, version: event.version };
    case "settlement.recorded":
      return { type: "settlement.reversed", ...told, settlement: event.settlement };
    case "write_off.recorded":
      return { type: "write_off.reversed", ...told, writeOff: event.writeOff };
    case "exchange.recorded":
      return { type: "exchange.reversed", ...told, exchange: event.exchange };
    default:
      return undefined;
  }
}

/**
 * Returns an event that restores what `event` reversed. The entry's id derives from that event's, so it is
 * restored only once.
 */
async function again(event: Event, context: WriteContext): Promise<Event> {
  const before = await eventBehind(context, keyTakenBack(event));
  return renewed(before, context, await idsFrom(event.id)("again"));
}

/** Copies an event under new ids. */
export async function renewed(event: Event, { fact }: WriteContext, id: string): Promise<Event> {
  const told = await fact("again");
  switch (event.type) {
    case "expense.created":
    case "expense.amended":
      return { ...event, ...told, type: "expense.created", expense: id, version: 1 };
    case "settlement.recorded":
      return { ...event, ...told, settlement: id };
    case "write_off.recorded":
      return { ...event, ...told, writeOff: id };
    case "exchange.recorded":
      return { ...event, ...told, exchange: id };
    default:
      throw new Error(`${event.type} cannot be restored`);
  }
}

function keyTakenBack(event: Event): string {
  switch (event.type) {
    case "expense.deleted":
      return expenseKey(event.expense, event.version);
    case "settlement.reversed":
      return settlementKey(event.settlement);
    case "write_off.reversed":
      return writeOffKey(event.writeOff);
    case "exchange.reversed":
      return exchangeKey(event.exchange);
    default:
      throw new Error(`${event.type} is not a reversal`);
  }
}

/** Reads the event that caused the journal with this key. */
async function eventBehind(
  { session }: { readonly session: Session },
  key: string,
): Promise<Event> {
  const rows = await session.query(
    `select payload::text as payload
     from journals join outbox using (event_id) where idempotency_key = $1`,
    [key],
  );
  const event = readEvent(textOf(onlyRow(rows), "payload"));
  if (event === undefined) throw new Error(`${key} has no readable event`);
  return event;
}
