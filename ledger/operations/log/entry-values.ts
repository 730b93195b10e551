import type { JournalKind } from "@receipts/formats/ledger/ledger-values.ts";
import { formatMoney } from "../../messages/problem-messages.ts";
import { getJournalSides } from "../../reads/journal-sides.ts";
import type { LoggedGroup, LoggedJournal } from "../../reads/snapshot.ts";
import type { DetailedEntry, EntryValues, Log } from "../../types.ts";
import { buildGroupLog, toEntryParts } from "./log-entries.ts";

const entryKinds: Readonly<Record<JournalKind, EntryValues["kind"]>> = {
  EXPENSE: "expense",
  EXPENSE_REVERSAL: "expense",
  SETTLEMENT: "payment",
  SETTLEMENT_REVERSAL: "payment",
  WRITE_OFF: "write_off",
  WRITE_OFF_REVERSAL: "write_off",
  EXCHANGE: "exchange",
  EXCHANGE_REVERSAL: "exchange",
};

/** Returns the result of `buildGroupLog`, with the values of each entry. */
export function buildDetailedLog(
  group: LoggedGroup,
  reversedNumbers?: ReadonlyMap<string, number>,
): Log<DetailedEntry> {
  const log = buildGroupLog(group, reversedNumbers);
  const journals = new Map(group.journals.map((journal) => [journal.sequence, journal]));
  const entries = log.entries.map((entry) => {
    const journal = journals.get(entry.number);
    if (journal === undefined) throw new Error(`entry ${entry.number} has no journal`);
    return { ...entry, ...getEntryValues(group, journal) };
  });
  return { ...log, entries };
}

/** Returns the values of the entry that ends with this journal. */
export function getEntryValues(
  group: Pick<LoggedGroup, "members">,
  journal: LoggedJournal,
): EntryValues {
  const { total, paying, receiving, exchangedFor } = getJournalSides(journal);
  const withText = (money: typeof total) => ({
    ...money,
    text: formatMoney(money.minor, money.currency),
  });
  return {
    kind: entryKinds[journal.kind],
    isReversal: journal.reverses !== null,
    title: journal.title,
    total: withText(total),
    payers: toEntryParts(group, paying),
    shares: toEntryParts(group, receiving),
    exchangedFor: exchangedFor === undefined ? null : withText(exchangedFor),
  };
}
