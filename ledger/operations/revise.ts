import type { Event, ExpenseAmended, ExpenseCreated } from "@receipts/formats/ledger/events.ts";
import { toMinor } from "@receipts/formats/ledger/minor.ts";
import { createsPostings, type PostingEvent } from "../journal/build-postings.ts";
import type { MemberShare } from "../money/apportion.ts";
import { splitAmount } from "../money/split.ts";
import { deriveRestoredId, offsetId } from "./base/seeded-ids.ts";
import type { EntryThread } from "./log/history.ts";
import type { WriteContext } from "./write/record-entry.ts";

/** One version of an expense. */
export type ExpenseEvent = ExpenseCreated | ExpenseAmended;

/** An expense without its id and version. */
export type ExpenseContent = Pick<ExpenseEvent, "date" | "title" | "total" | "paidBy" | "split">;

/** The id, timestamp and group of a new event. */
type EventHeader = Awaited<ReturnType<WriteContext["createEventHeader"]>>;

export function isExpense(event: Event): event is ExpenseEvent {
  return event.type === "expense.created" || event.type === "expense.amended";
}

/**
 * Returns the event that defines an entry's current content, or undefined if the thread ends with a reversal. A thread
 * is the history of one expense, payment, write-off or exchange.
 */
export function getCurrentEvent(thread: EntryThread): PostingEvent | undefined {
  const event = thread.at(-1)?.event;
  return event !== undefined && createsPostings(event) ? event : undefined;
}

/**
 * Returns the events that change an entry's content to that of `target`, or that delete the entry if there is no
 * target. Afterwards each member's share is exactly what it is in `target`, including the rounding.
 */
export async function reviseThread(
  thread: EntryThread,
  target: PostingEvent | undefined,
  { createEventHeader }: Pick<WriteContext, "createEventHeader">,
): Promise<readonly Event[]> {
  const last = thread.at(-1);
  if (last === undefined) return [];
  const createHeader = (purpose: string) => createEventHeader(`${purpose} ${last.id}`);
  const current = getCurrentEvent(thread);
  if (current !== undefined && target !== undefined && isExpense(current) && isExpense(target)) {
    return [
      buildAmendment(current, withSameShares(target, current.expense), await createHeader("amend")),
    ];
  }
  const reversals =
    current === undefined ? [] : [buildReversal(current, await createHeader("reverse"))];
  if (target === undefined) return reversals;
  const id = await deriveRestoredId((reversals[0] ?? last).id);
  if (!isExpense(target))
    return [...reversals, copyWithNewIds(target, await createHeader("restore"), id)];
  const versions = thread.map(({ event }) => event).filter(isExpense);
  // Prefer an id under which the earlier versions also round in the same way, so that later undos can restore their
  // splits without converting them to exact amounts.
  const restoredExpenseId =
    findIdWithSameShares(id, [target, ...versions]) ?? findIdWithSameShares(id, [target]) ?? id;
  return [
    ...reversals,
    copyWithNewIds(
      withSameShares(target, restoredExpenseId),
      await createHeader("restore"),
      restoredExpenseId,
    ),
  ];
}

/** Returns the event that amends an expense to this content. */
export function buildAmendment(
  { expense, version }: ExpenseEvent,
  content: ExpenseContent,
  header: EventHeader,
): Event {
  const { date, title, total, paidBy } = content;
  const fields = { date, title, total, paidBy, split: content.split };
  return { type: "expense.amended", ...header, expense, version: version + 1, ...fields };
}

/** Returns the event that reverses `event`. */
export function buildReversal(event: PostingEvent, header: EventHeader): Event {
  switch (event.type) {
    case "expense.created":
    case "expense.amended":
      return { type: "expense.deleted", ...header, expense: event.expense, version: event.version };
    case "settlement.recorded":
      return { type: "settlement.reversed", ...header, settlement: event.settlement };
    case "write_off.recorded":
      return { type: "write_off.reversed", ...header, writeOff: event.writeOff };
    case "exchange.recorded":
      return { type: "exchange.reversed", ...header, exchange: event.exchange };
  }
}

/** Copies an event under new ids. */
export function copyWithNewIds(event: PostingEvent, header: EventHeader, id: string): PostingEvent {
  switch (event.type) {
    case "expense.created":
    case "expense.amended":
      return { ...event, ...header, type: "expense.created", expense: id, version: 1 };
    case "settlement.recorded":
      return { ...event, ...header, settlement: id };
    case "write_off.recorded":
      return { ...event, ...header, writeOff: id };
    case "exchange.recorded":
      return { ...event, ...header, exchange: id };
  }
}

/**
 * The maximum number of ids to try. Consecutive ids cycle through every assignment of the leftover minor units, so an
 * equal split among n members needs at most n attempts.
 */
const maxIdAttempts = 3000;

/**
 * Finds a variant of `id` under which each version's leftover minor units go to the same members as before. The
 * expense id decides who gets them.
 */
function findIdWithSameShares(id: string, versions: readonly ExpenseEvent[]): string | undefined {
  for (let offset = 0; offset < maxIdAttempts; offset += 1) {
    const candidate = offsetId(id, offset);
    if (versions.every((version) => hasSameShares(version, candidate))) return candidate;
  }
  return undefined;
}

/**
 * Returns the expense with its split replaced by exact amounts, if the split would round differently under the given
 * expense id.
 */
function withSameShares(expense: ExpenseEvent, id: string): ExpenseEvent {
  if (hasSameShares(expense, id)) return expense;
  const amounts = computeShares(expense, expense.expense).map(({ member, amount }) => ({
    member,
    minor: toMinor(amount),
  }));
  return { ...expense, split: { mode: "exact", amounts } };
}

function hasSameShares(expense: ExpenseEvent, id: string): boolean {
  const sharesUnderNewId = computeShares(expense, id);
  return computeShares(expense, expense.expense).every(
    ({ amount }, index) => sharesUnderNewId[index]?.amount === amount,
  );
}

function computeShares(expense: ExpenseEvent, id: string): readonly MemberShare[] {
  const shares = splitAmount(expense.total.minor, expense.split, id);
  return shares.ok ? shares.value : [];
}
