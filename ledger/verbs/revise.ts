import type { Event, ExpenseAmended, ExpenseCreated } from "@receipts/formats/ledger/events.ts";
import { toMinor } from "@receipts/formats/ledger/minor.ts";
import { type FactEvent, isFact } from "../journal/build-postings.ts";
import type { Part } from "../money/apportion.ts";
import { split } from "../money/split.ts";
import type { Thread } from "./history.ts";
import type { WriteContext } from "./record-entry.ts";
import { restoredId, variantOf } from "./seeded-ids.ts";

/** One version of an expense. */
export type Expense = ExpenseCreated | ExpenseAmended;

/** An expense without its id and version. */
export type Content = Pick<Expense, "date" | "title" | "total" | "paidBy" | "split">;

/** The id, timestamp and group of a new event. */
type Head = Awaited<ReturnType<WriteContext["fact"]>>;

export function isExpense(event: Event): event is Expense {
  return event.type === "expense.created" || event.type === "expense.amended";
}

/** Returns what a thread says after its last entry, or undefined if that is a reversal. */
export function currentOf(thread: Thread): FactEvent | undefined {
  const event = thread.at(-1)?.event;
  return event !== undefined && isFact(event) ? event : undefined;
}

/**
 * Returns the events that give a thread the content of `target`, or that delete it if there is no target. Every
 * member's share equals their share of `target`, to the minor unit.
 */
export async function revise(
  thread: Thread,
  target: FactEvent | undefined,
  { fact }: Pick<WriteContext, "fact">,
): Promise<readonly Event[]> {
  const last = thread.at(-1);
  if (last === undefined) return [];
  const head = (purpose: string) => fact(`${purpose} ${last.id}`);
  const current = currentOf(thread);
  if (current !== undefined && target !== undefined && isExpense(current) && isExpense(target)) {
    return [amended(current, withSameShares(target, current.expense), await head("amend"))];
  }
  const reversals = current === undefined ? [] : [reversalOf(current, await head("reverse"))];
  if (target === undefined) return reversals;
  const id = await restoredId((reversals[0] ?? last).id);
  if (!isExpense(target)) return [...reversals, renewed(target, await head("restore"), id)];
  const versions = thread.map(({ event }) => event).filter(isExpense);
  // Matching the earlier versions too lets further undos keep their splits.
  const kept = idWithSameShares(id, [target, ...versions]) ?? idWithSameShares(id, [target]) ?? id;
  return [...reversals, renewed(withSameShares(target, kept), await head("restore"), kept)];
}

/** Returns the event that amends an expense to this content. */
export function amended({ expense, version }: Expense, content: Content, head: Head): Event {
  const { date, title, total, paidBy } = content;
  const fields = { date, title, total, paidBy, split: content.split };
  return { type: "expense.amended", ...head, expense, version: version + 1, ...fields };
}

/** Returns the event that reverses `event`. */
export function reversalOf(event: FactEvent, head: Head): Event {
  switch (event.type) {
    case "expense.created":
    case "expense.amended":
      return { type: "expense.deleted", ...head, expense: event.expense, version: event.version };
    case "settlement.recorded":
      return { type: "settlement.reversed", ...head, settlement: event.settlement };
    case "write_off.recorded":
      return { type: "write_off.reversed", ...head, writeOff: event.writeOff };
    case "exchange.recorded":
      return { type: "exchange.reversed", ...head, exchange: event.exchange };
  }
}

/** Copies an event under new ids. */
export function renewed(event: FactEvent, head: Head, id: string): FactEvent {
  switch (event.type) {
    case "expense.created":
    case "expense.amended":
      return { ...event, ...head, type: "expense.created", expense: id, version: 1 };
    case "settlement.recorded":
      return { ...event, ...head, settlement: id };
    case "write_off.recorded":
      return { ...event, ...head, writeOff: id };
    case "exchange.recorded":
      return { ...event, ...head, exchange: id };
  }
}

/** Consecutive ids cycle through every rotation, so an equal split among n members needs at most n attempts. */
const idAttempts = 3000;

/** Finds a variant of `id` that leaves the remainder of each version with the same members. */
function idWithSameShares(id: string, versions: readonly Expense[]): string | undefined {
  for (let offset = 0; offset < idAttempts; offset += 1) {
    const candidate = variantOf(id, offset);
    if (versions.every((version) => hasSameShares(version, candidate))) return candidate;
  }
  return undefined;
}

/** Replaces the split by exact amounts if it would round differently under this id. */
function withSameShares(expense: Expense, id: string): Expense {
  if (hasSameShares(expense, id)) return expense;
  const amounts = sharesOf(expense, expense.expense).map(({ member, amount }) => ({
    member,
    minor: toMinor(amount),
  }));
  return { ...expense, split: { mode: "exact", amounts } };
}

function hasSameShares(expense: Expense, id: string): boolean {
  const others = sharesOf(expense, id);
  return sharesOf(expense, expense.expense).every(
    ({ amount }, at) => others[at]?.amount === amount,
  );
}

function sharesOf(expense: Expense, id: string): readonly Part[] {
  const shares = split(expense.total.minor, expense.split, id);
  return shares.ok ? shares.value : [];
}
