import type { Event } from "@receipts/formats/ledger/events.ts";
import type { JournalKind } from "@receipts/formats/ledger/ledger-values.ts";
import { journalKindSchema } from "@receipts/formats/ledger/ledger-values.ts";
import type { Appended, AppendProblem } from "../journal/append.ts";
import type { Stamped } from "../journal/append-all.ts";
import { appendStamped } from "../journal/append-all.ts";
import { buildPostings, type FactEvent, negated } from "../journal/build-postings.ts";
import type { JournalDraft, StoredJournal } from "../journal/draft.ts";
import {
  exchangeKey,
  expenseKey,
  reversalKey,
  settlementKey,
  writeOffKey,
} from "../journal/keys.ts";
import type { Stamps } from "../journal/stamps.ts";
import { firstDifference, journalsWithKeys } from "../journal/stored-journal.ts";
import type { Outcome } from "../outcome.ts";
import { done, refused } from "../outcome.ts";
import type { Session } from "../store/database.ts";

/** Why an event made no journals. The caller's transaction must be rolled back. */
export type ConsumeProblem =
  | AppendProblem
  /** What the event takes back or replaces is not in the ledger: it may still be on its way. */
  | { readonly code: "predecessor_missing"; readonly key: string }
  /** What the event takes back was already taken back by something else. */
  | { readonly code: "undone_already"; readonly key: string };

/** What an event does to the ledger: take back the journal with a key, or make one, or both. */
type Plan = {
  readonly undo?: { readonly key: string; readonly successor?: string };
  readonly make?: {
    readonly key: string;
    readonly kind: JournalKind;
    readonly date: string;
    readonly event: FactEvent;
  };
};

/** A journal that an event makes, or made in an earlier delivery. */
export type Made = Stamped & { readonly replayed: boolean };

/** Returns the keys of the stored journals that `journalsFor` needs for this event. */
export function keysFor(event: Event): readonly string[] {
  const { undo, make } = planOf(event);
  return [undo?.key, undo && reversalKey(undo.key), undo?.successor, make?.key].filter(
    (key) => key !== undefined,
  );
}

/**
 * Turns an event into journals, from what the ledger has under the keys for it: a correction is the reversal
 * of what it replaces and the new journal, both or neither. Nothing is trusted: keys come from ids and
 * versions, so an event that comes twice finds its journals and adds nothing.
 */
export function journalsFor(
  event: Event,
  stored: ReadonlyMap<string, StoredJournal>,
  stamps: Stamps,
): Outcome<readonly Made[], ConsumeProblem> {
  const { undo, make } = planOf(event);
  const drafts: JournalDraft[] = [];
  if (undo !== undefined) {
    const reversal = reversalOf(stored, undo, event);
    if (!reversal.ok) return reversal;
    drafts.push(reversal.value);
  }
  if (make !== undefined) {
    const lines = postingsOf(make.event);
    if (!lines.ok) return lines;
    const { key, kind, date } = make;
    const { group, id } = event;
    drafts.push({ group, kind, key, event: id, date, reverses: null, lines: lines.value });
  }
  return madeOf(drafts, stored, stamps);
}

const built = new WeakMap<FactEvent, ReturnType<typeof buildPostings>>();

/** Returns an event's postings, built once for both its recording and its delivery. */
export function postingsOf(event: FactEvent): ReturnType<typeof buildPostings> {
  const lines = built.get(event) ?? buildPostings(event);
  built.set(event, lines);
  return lines;
}

/** Appends the journals of one event, in the caller's transaction, which holds the group's lock. */
export async function consume(
  session: Session,
  event: Event,
  stamps: Stamps,
): Promise<Outcome<readonly Appended[], ConsumeProblem>> {
  const stored = await journalsWithKeys(session, keysFor(event));
  const made = journalsFor(event, stored, stamps);
  if (!made.ok) return made;
  const appended = await appendStamped(
    session,
    made.value.filter(({ replayed }) => !replayed),
  );
  return appended.ok ? done(made.value.map(appendedOf)) : appended;
}

export function appendedOf({ draft, journal, replayed }: Made): Appended {
  return { journal, key: draft.key, replayed };
}

function planOf(event: Event): Plan {
  switch (event.type) {
    case "expense.created":
      return { make: expensePlan(event) };
    case "expense.amended":
      return {
        undo: { key: expenseKey(event.expense, event.version - 1) },
        make: expensePlan(event),
      };
    case "expense.deleted":
      return {
        undo: {
          key: expenseKey(event.expense, event.version),
          successor: expenseKey(event.expense, event.version + 1),
        },
      };
    case "settlement.recorded": {
      const key = settlementKey(event.settlement);
      return { make: { key, kind: "SETTLEMENT", date: event.date, event } };
    }
    case "settlement.reversed":
      return { undo: { key: settlementKey(event.settlement) } };
    case "write_off.recorded": {
      const key = writeOffKey(event.writeOff);
      return { make: { key, kind: "WRITE_OFF", date: event.date, event } };
    }
    case "write_off.reversed":
      return { undo: { key: writeOffKey(event.writeOff) } };
    case "exchange.recorded": {
      const key = exchangeKey(event.exchange);
      return { make: { key, kind: "EXCHANGE", date: event.date, event } };
    }
    case "exchange.reversed":
      return { undo: { key: exchangeKey(event.exchange) } };
  }
}

function expensePlan(
  event: Extract<Event, { readonly type: "expense.created" | "expense.amended" }>,
): NonNullable<Plan["make"]> {
  const key = expenseKey(event.expense, event.version);
  return { key, kind: "EXPENSE", date: event.date, event };
}

/** Drafts a reversal. It has the date of the original, so that past balances are corrected too. */
function reversalOf(
  journals: ReadonlyMap<string, StoredJournal>,
  { key, successor }: NonNullable<Plan["undo"]>,
  event: Event,
): Outcome<JournalDraft, ConsumeProblem> {
  const stored = journals.get(key);
  if (stored === undefined || stored.group !== event.group) {
    return refused({ code: "predecessor_missing", key });
  }
  // An amendment makes the same reversal as a deletion: its new version tells them apart.
  if (successor !== undefined && journals.has(successor)) {
    return refused({ code: "undone_already", key });
  }
  return done({
    group: event.group,
    kind: reversalOfKind(stored.kind),
    key: reversalKey(key),
    event: event.id,
    date: stored.date,
    reverses: stored.journal,
    lines: negated(stored.lines),
  });
}

function reversalOfKind(kind: JournalKind): JournalKind {
  return journalKindSchema.parse(`${kind}_REVERSAL`);
}

/** Stamps an event's drafts. Refuses unless all of them are new or all are stored already. */
function madeOf(
  drafts: readonly JournalDraft[],
  stored: ReadonlyMap<string, StoredJournal>,
  stamps: Stamps,
): Outcome<readonly Made[], ConsumeProblem> {
  const made: Made[] = [];
  for (const draft of drafts) {
    const [journal, now] = [stamps.newId(), stamps.now()];
    const before = stored.get(draft.key);
    const difference = before && firstDifference(before, draft);
    if (before !== undefined && difference !== undefined) {
      return refused({
        code: "conflict",
        key: draft.key,
        journal: before.journal,
        ...difference,
      });
    }
    made.push({ draft, now, journal: before?.journal ?? journal, replayed: before !== undefined });
  }
  const [first] = made;
  if (first !== undefined && made.some(({ replayed }) => replayed !== first.replayed)) {
    return refused({ code: "undone_already", key: first.draft.key });
  }
  return done(made);
}
