import { renderJournalTable } from "@receipts/astro/views/book/journal-table.ts";
import { formatLedgerAmount } from "@receipts/astro/views/book/ledger-text.ts";
import type { LedgerSnapshot, SnapshotGroup } from "@receipts/formats/ledger/snapshot.ts";
import { element, type Markup } from "@receipts/markup/markup.ts";
import { columnHead, numberCell, numberHead, row, rowHead, table } from "@receipts/markup/table.ts";
import { ledgerTerms, messages } from "./messages.ts";

/** Renders each member's balance in each currency, and the sum for each currency, which should be zero. */
export function renderBalanceTable(
  snapshot: LedgerSnapshot,
  { members, balances }: SnapshotGroup,
): Markup {
  const currencies = [...new Set(balances.map(({ currency }) => currency))].sort();
  const rows = members.map(({ member, name }) => {
    const amounts = currencies.map((currency) => {
      const balance = balances.find(
        (entry) => entry.member === member && entry.currency === currency,
      );
      return numberCell(balance && formatLedgerAmount(snapshot, currency, balance.minor));
    });
    return row(rowHead(name), amounts);
  });
  const sums = currencies.map((currency) => {
    const inCurrency = balances.filter((entry) => entry.currency === currency);
    const sum = inCurrency.reduce((total, { minor }) => total + minor, 0n);
    const text = formatLedgerAmount(snapshot, currency, sum);
    return element("td", { class: sum === 0n ? "number" : "number off" }, text);
  });
  const head = [columnHead(ledgerTerms.member), currencies.map(numberHead)];
  const foot = row(rowHead(messages.sum), sums);
  return table({ class: "balances", label: messages.balances, head, rows, foot });
}

/** Renders all journals, with links between each reversal and its original. Highlights those in `newJournals`. */
export function renderLinkedJournals(
  snapshot: LedgerSnapshot,
  group: SnapshotGroup,
  newJournals?: ReadonlySet<string>,
): Markup {
  return renderJournalTable(group.journals, {
    snapshot,
    group,
    messages: ledgerTerms,
    showsKeys: true,
    caption: element("caption", { class: "visually-hidden" }, messages.journals),
    attributes: (entry) => ({
      id: getJournalAnchor(entry.sequence),
      class: newJournals?.has(entry.journal) && "fresh",
    }),
    remarks: (current) =>
      group.journals.flatMap(({ journal, reverses, sequence }) => {
        if (journal === current.reverses)
          return [renderJournalLink(sequence, ledgerTerms.reverses(sequence))];
        return reverses === current.journal
          ? [renderJournalLink(sequence, messages.reversedBy(sequence))]
          : [];
      }),
  });
}

export function renderJournalLink(sequence: number, text: string): Markup {
  return element("a", { href: `#${getJournalAnchor(sequence)}` }, text);
}

function getJournalAnchor(sequence: number): string {
  return `live-journal-${sequence}`;
}
