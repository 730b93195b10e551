import type { Event } from "@receipts/formats/ledger/events.ts";
import { isOriginalKind, reversalKinds } from "@receipts/formats/ledger/journal-kinds.ts";
import type { JournalKind } from "@receipts/formats/ledger/ledger-values.ts";
import { failure, type Result, success } from "@receipts/formats/result.ts";
import type { AppendProblem, AppendResult } from "../journal/append.ts";
import type { DraftWithId } from "../journal/append-all.ts";
import { buildPostings, negateLines, type PostingEvent } from "../journal/build-postings.ts";
import type { JournalDraft, StoredJournal } from "../journal/draft.ts";
import type { IdsAndClock } from "../journal/ids-and-clock.ts";
import {
  getExchangeKey,
  getExpenseKey,
  getReversalKey,
  getSettlementKey,
  getWriteOffKey,
} from "../journal/keys.ts";
import { findFirstDifference } from "../journal/stored-journal.ts";

/** The reason why an event produced no journals. The caller's transaction must be rolled back. */
export type ConsumeProblem =
  | AppendProblem
  /** The journal that the event reverses or replaces is not in the ledger. It may still arrive. */
  | { readonly code: "predecessor_missing"; readonly key: string }
  /** The journal that the event reverses was already reversed by another event, or will be by `waitingEvent`. */
  | { readonly code: "undone_already"; readonly key: string; readonly waitingEvent?: string };

/** The effect of an event on the ledger: reverse the journal with a given key, create a journal, or both. */
type JournalPlan = {
  /** `successor` is the key of the next version of an expense. A deletion is invalid if that version exists. */
  readonly reverse?: { readonly key: string; readonly successor?: string };
  readonly create?: {
    readonly key: string;
    readonly kind: JournalKind;
    readonly date: string;
    readonly event: PostingEvent;
  };
};

/** A journal that belongs to an event. `replayed` is true if an earlier delivery of the event already stored it. */
export type EventJournal = DraftWithId & { readonly replayed: boolean };

/** Returns the keys of the stored journals that `buildJournals` needs for this event. */
export function getJournalKeys(event: Event): readonly string[] {
  const { reverse, create } = planJournals(event);
  return [
    reverse?.key,
    reverse && getReversalKey(reverse.key),
    reverse?.successor,
    create?.key,
  ].filter((key) => key !== undefined);
}

/**
 * Builds an event's journals, given the stored journals for its keys. An amendment produces both a reversal and a new
 * journal, or neither. The event is not assumed to be new: keys derive from ids and versions, so a repeated event
 * finds its journals and adds nothing.
 */
export function buildJournals(
  event: Event,
  stored: ReadonlyMap<string, StoredJournal>,
  idsAndClock: IdsAndClock,
): Result<readonly EventJournal[], ConsumeProblem> {
  const { reverse, create } = planJournals(event);
  const drafts: JournalDraft[] = [];
  if (reverse !== undefined) {
    const reversal = draftReversal(stored, reverse, event);
    if (!reversal.ok) return reversal;
    drafts.push(reversal.value);
  }
  if (create !== undefined) {
    const lines = getPostings(create.event);
    if (!lines.ok) return lines;
    const { key, kind, date } = create;
    const { group, id } = event;
    drafts.push({ group, kind, key, event: id, date, reverses: null, lines: lines.value });
  }
  return assignIdsAndTimestamps(drafts, stored, idsAndClock);
}

/** Returns whether the ledger has all the journals of an event, under its id or another. */
export function isDuplicate(event: Event, stored: ReadonlyMap<string, StoredJournal>): boolean {
  const journals = buildJournals(event, stored, { newId: () => "", now: () => "" });
  return journals.ok && journals.value.every(({ replayed }) => replayed);
}

const postingsCache = new WeakMap<PostingEvent, ReturnType<typeof buildPostings>>();

/** Returns an event's postings. They are cached, so that recording and delivering the event build them only once. */
export function getPostings(event: PostingEvent): ReturnType<typeof buildPostings> {
  const lines = postingsCache.get(event) ?? buildPostings(event);
  postingsCache.set(event, lines);
  return lines;
}

export function toAppendResult({ draft, journal, replayed }: EventJournal): AppendResult {
  return { journal, key: draft.key, replayed };
}

/** Returns the journals that an event reverses and creates. */
export function planJournals(event: Event): JournalPlan {
  switch (event.type) {
    case "expense.created":
      return { create: planExpense(event) };
    case "expense.amended":
      return {
        reverse: { key: getExpenseKey(event.expense, event.version - 1) },
        create: planExpense(event),
      };
    case "expense.deleted":
      return {
        reverse: {
          key: getExpenseKey(event.expense, event.version),
          successor: getExpenseKey(event.expense, event.version + 1),
        },
      };
    case "settlement.recorded": {
      const key = getSettlementKey(event.settlement);
      return { create: { key, kind: "SETTLEMENT", date: event.date, event } };
    }
    case "settlement.reversed":
      return { reverse: { key: getSettlementKey(event.settlement) } };
    case "write_off.recorded": {
      const key = getWriteOffKey(event.writeOff);
      return { create: { key, kind: "WRITE_OFF", date: event.date, event } };
    }
    case "write_off.reversed":
      return { reverse: { key: getWriteOffKey(event.writeOff) } };
    case "exchange.recorded": {
      const key = getExchangeKey(event.exchange);
      return { create: { key, kind: "EXCHANGE", date: event.date, event } };
    }
    case "exchange.reversed":
      return { reverse: { key: getExchangeKey(event.exchange) } };
  }
}

function planExpense(
  event: Extract<Event, { readonly type: "expense.created" | "expense.amended" }>,
): NonNullable<JournalPlan["create"]> {
  const key = getExpenseKey(event.expense, event.version);
  return { key, kind: "EXPENSE", date: event.date, event };
}

/** Drafts a reversal. It has the date of the original, so that past balances are corrected too. */
function draftReversal(
  journals: ReadonlyMap<string, StoredJournal>,
  { key, successor }: NonNullable<JournalPlan["reverse"]>,
  event: Event,
): Result<JournalDraft, ConsumeProblem> {
  const stored = journals.get(key);
  if (stored === undefined || stored.group !== event.group) {
    return failure({ code: "predecessor_missing", key });
  }
  // An amendment produces the same reversal as a deletion. If the next version exists, this version was amended, and
  // the deletion must not be mistaken for a repeated event.
  if (successor !== undefined && journals.has(successor)) {
    return failure({ code: "undone_already", key });
  }
  return success({
    group: event.group,
    kind: toReversalKind(stored.kind),
    key: getReversalKey(key),
    event: event.id,
    date: stored.date,
    reverses: stored.journal,
    lines: negateLines(stored.lines),
  });
}

function toReversalKind(kind: JournalKind): JournalKind {
  if (!isOriginalKind(kind)) throw new Error(`a journal of kind ${kind} cannot be reversed`);
  return reversalKinds[kind];
}

/** Assigns ids and timestamps to an event's drafts. Fails unless all of them are new or all are already stored. */
function assignIdsAndTimestamps(
  drafts: readonly JournalDraft[],
  stored: ReadonlyMap<string, StoredJournal>,
  idsAndClock: IdsAndClock,
): Result<readonly EventJournal[], ConsumeProblem> {
  const eventJournals: EventJournal[] = [];
  for (const draft of drafts) {
    const [journal, now] = [idsAndClock.newId(), idsAndClock.now()];
    const storedJournal = stored.get(draft.key);
    const difference = storedJournal && findFirstDifference(storedJournal, draft);
    if (storedJournal !== undefined && difference !== undefined) {
      return failure({
        code: "conflict",
        key: draft.key,
        journal: storedJournal.journal,
        ...difference,
      });
    }
    eventJournals.push({
      draft,
      now,
      journal: storedJournal?.journal ?? journal,
      replayed: storedJournal !== undefined,
    });
  }
  const [first] = eventJournals;
  if (first !== undefined && eventJournals.some(({ replayed }) => replayed !== first.replayed)) {
    return failure({ code: "undone_already", key: first.draft.key });
  }
  return success(eventJournals);
}
