import { formatLedgerAmount, getMemberName } from "@receipts/astro/views/book/ledger-text.ts";
import type {
  LedgerSnapshot,
  SnapshotGroup,
  SnapshotJournal,
} from "@receipts/formats/ledger/snapshot.ts";
import type { LiveLedgerMessages } from "../../i18n/en/live-ledger.ts";
import type { CorruptionName } from "./corruptions.ts";

type Change = {
  readonly snapshot: LedgerSnapshot;
  readonly before: SnapshotGroup;
  readonly after: SnapshotGroup;
};

/** Says what a corruption changed. Earlier steps may have left no rows that suit it. */
export function describeCorruption(
  name: CorruptionName,
  change: Change,
  messages: LiveLedgerMessages,
): string {
  const { corrupted } = messages;
  switch (name) {
    case "chain":
      return corrupted.chain(change.after.journals.at(-1)?.sequence ?? 0);
    case "guard":
    case "grant":
      return corrupted[name];
    case "balance":
      return describeBalanceChange(change, messages);
    case "balances":
      return change.before.balances.length === 0 ? messages.nothingToCorrupt : corrupted.balances;
    default: {
      const journal =
        findChangedJournal(change.before, change.after) ??
        findChangedJournal(change.after, change.before);
      return journal === undefined ? messages.nothingToCorrupt : corrupted[name](journal.sequence);
    }
  }
}

function describeBalanceChange(
  { snapshot, before, after }: Change,
  messages: LiveLedgerMessages,
): string {
  for (const { member, currency, minor } of after.balances) {
    const earlier =
      before.balances.find((row) => row.member === member && row.currency === currency)?.minor ??
      0n;
    const format = (amount: bigint) =>
      `${formatLedgerAmount(snapshot, currency, amount)} ${currency}`;
    if (earlier !== minor)
      return messages.corrupted.balance(
        getMemberName(after, member),
        format(earlier),
        format(minor),
      );
  }
  return messages.nothingToCorrupt;
}

/** Returns the first journal of `group` that `other` lacks, or has with other amounts. */
export function findChangedJournal(
  group: SnapshotGroup,
  other: SnapshotGroup,
): SnapshotJournal | undefined {
  const toKey = ({ journal, postings }: SnapshotJournal) =>
    `${journal} ${postings.map(({ minor }) => minor)}`;
  const keys = new Set(other.journals.map(toKey));
  return group.journals.find((journal) => !keys.has(toKey(journal)));
}
