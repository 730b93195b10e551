import type { LedgerSnapshot } from "@receipts/formats/ledger/snapshot.ts";
import { compareNames } from "../../messages/name-order.ts";
import { formatMoney } from "../../messages/problem-messages.ts";
import { buildFeedEntries } from "../../reads/feed.ts";
import type { LoggedGroup } from "../../reads/snapshot.ts";
import type { Entry, EntryValues, Log, MemberAmount, Money } from "../../types.ts";

/** Returns each group's log in recording order. An entry's number is the sequence number of its last journal. */
export function buildLogs(snapshot: LedgerSnapshot): readonly Log[] {
  return snapshot.groups.map((group) => buildGroupLog(group));
}

/**
 * Returns one group's log in recording order. If the group has only the journals of one write, `reversedNumbers` has the
 * sequence numbers of those that they reverse, by id.
 */
export function buildGroupLog(
  group: LoggedGroup,
  reversedNumbers: ReadonlyMap<string, number> = new Map(),
): Log {
  return {
    group: group.group,
    groupName: group.name ?? group.group,
    entries: toLogEntries(group, buildFeedEntries(group, "en"), reversedNumbers),
  };
}

type FeedEntry = {
  readonly date: string;
  readonly text: string;
  readonly journals: readonly string[];
};

function toLogEntries(
  group: LoggedGroup,
  feedEntries: readonly FeedEntry[],
  reversedNumbers: ReadonlyMap<string, number>,
): readonly Entry[] {
  const journals = new Map(group.journals.map((journal) => [journal.journal, journal]));
  const resolved = feedEntries.flatMap((feedEntry) => {
    const entryJournals = feedEntry.journals.flatMap((journal) => journals.get(journal) ?? []);
    const last = entryJournals.at(-1);
    return last === undefined ? [] : [{ feedEntry, entryJournals, last }];
  });
  const numbers = new Map([
    ...reversedNumbers,
    ...resolved.flatMap(({ entryJournals, last }) =>
      entryJournals.map(({ journal }) => [journal, last.sequence] as const),
    ),
  ]);
  const undoneBy = new Map(
    group.journals.flatMap(({ journal, reverses }) =>
      reverses === null ? [] : [[reverses, numbers.get(journal) ?? null] as const],
    ),
  );
  return resolved.map(({ feedEntry: { date, text }, entryJournals, last }) => ({
    number: last.sequence,
    date,
    text,
    parts: toEntryParts(group, last.postings),
    undoes:
      numbers.get(entryJournals.find(({ reverses }) => reverses !== null)?.reverses ?? "") ?? null,
    undoneBy: undoneBy.get(last.journal) ?? null,
    // `stands` means that the entry is in effect: it is not a reversal, and it has not been reversed.
    stands: last.reverses === null && !undoneBy.has(last.journal),
  }));
}

/** Adds each member's name and the formatted amount, and orders the amounts by name. */
export function toEntryParts(
  { members }: Pick<LoggedGroup, "members">,
  amounts: readonly (Money & MemberAmount)[],
): Entry["parts"] {
  const names = new Map(members.map(({ member, name }) => [member, name]));
  return amounts
    .map(({ member, currency, minor }) => ({
      member,
      name: names.get(member) ?? member,
      currency,
      minor,
      text: formatMoney(minor, currency),
    }))
    .sort((one, other) => (one.name < other.name ? -1 : 1));
}

/** Formats an entry as one line. If the cost is split among several members, their shares are listed too. */
export function formatLogEntry({
  number,
  date,
  text,
  parts,
  total,
  isReversal,
}: Entry & Partial<EntryValues>): string {
  const isRefund = total !== undefined && total.minor < 0n && !isReversal;
  const debits = parts
    .filter(({ minor }) => (isRefund ? minor > 0n : minor < 0n))
    .sort((one, other) => compareNames(one.name, other.name));
  const shares = debits.map((part) => `${part.name} ${formatMoney(-part.minor, part.currency)}`);
  const isShared = debits.length > 1 && new Set(debits.map(({ currency }) => currency)).size === 1;
  const sharesText = isShared ? ` ${shares.join(", ")}.` : "";
  return `${number}  ${date}  ${text}${sharesText}`;
}
