import type { EventJournal } from "../../delivery/consume.ts";
import type { JournalLabel, LabeledJournal } from "../../journal/stored-journal.ts";
import type { LoggedJournal } from "../../reads/snapshot.ts";

/** The journals of one write, as the log will show them. It is built in memory, so that nothing is read back. */
export type WrittenLog = {
  readonly journals: Map<string, LoggedJournal>;
  /** The labels of those journals and of the stored ones that they concern, by id. */
  readonly labels: Map<string, JournalLabel>;
  /** The sequence number of the group's last journal. */
  lastSequence: number;
  /** Whether one of the journals was stored already. */
  isRetry: boolean;
};

export function createWrittenLog(lastSequence: number): WrittenLog {
  return { journals: new Map(), labels: new Map(), lastSequence, isRetry: false };
}

export function addStoredJournals({ labels }: WrittenLog, stored: readonly LabeledJournal[]): void {
  for (const { journal, sequence, title } of stored) labels.set(journal, { sequence, title });
}

/** Adds the journals of an event. A reversal has the title of the journal that it reverses. */
export function addWrittenJournals(
  log: WrittenLog,
  journals: readonly EventJournal[],
  eventTitle: string | null,
): void {
  for (const { journal, draft, now, replayed } of journals) {
    const { kind, key, date, reverses, lines } = draft;
    const stored = log.labels.get(journal);
    if (replayed) log.isRetry = true;
    else log.lastSequence += 1;
    const sequence = stored?.sequence ?? log.lastSequence;
    // A retry can supply the missing event of a stored journal.
    const title =
      reverses === null ? (stored?.title ?? eventTitle) : (log.labels.get(reverses)?.title ?? null);
    const postings = lines.map(({ amount, ...line }, index) => ({
      line: index + 1,
      ...line,
      minor: amount,
    }));
    log.labels.set(journal, { sequence, title });
    log.journals.set(journal, {
      journal,
      sequence,
      kind,
      key,
      date,
      recordedAt: now,
      reverses,
      title,
      postings,
    });
  }
}

export type WrittenJournals = {
  /** In the order of the log. */
  readonly journals: readonly LoggedJournal[];
  /** The sequence numbers of the journals that they reverse, among others, by id. */
  readonly numbers: ReadonlyMap<string, number>;
  readonly isRetry: boolean;
};

export function summarizeLog({ journals, labels, isRetry }: WrittenLog): WrittenJournals {
  return {
    journals: [...journals.values()].sort((one, other) => one.sequence - other.sequence),
    numbers: new Map([...labels].map(([journal, { sequence }]) => [journal, sequence])),
    isRetry,
  };
}
