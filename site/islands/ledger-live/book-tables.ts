import type { Book, BookGroup } from "@receipts/formats/ledger/book.ts";
import { element, type Markup } from "../../markup/markup.ts";
import { journalTable } from "../../views/journal-table.ts";
import { amountText } from "../../views/ledger-text.ts";
import { columnHead, numberCell, numberHead, row, rowHead, table } from "../../views/table.ts";
import { pageLanguage } from "../widget/define.ts";
import { terms, words } from "./words.ts";

/** Returns each member's balance by currency, with the sums, which should be zero. */
export function balanceTable(book: Book, { members, balances }: BookGroup): Markup {
  const currencies = [...new Set(balances.map(({ currency }) => currency))].sort();
  const rows = members.map(({ member, name }) => {
    const amounts = currencies.map((currency) => {
      const found = balances.find((it) => it.member === member && it.currency === currency);
      return numberCell(found && amountText(book, currency, found.minor));
    });
    return row(rowHead(name), amounts);
  });
  const sums = currencies.map((currency) => {
    const all = balances.filter((it) => it.currency === currency);
    const sum = all.reduce((total, { minor }) => total + minor, 0n);
    const text = amountText(book, currency, sum);
    return element("td", { class: sum === 0n ? "number" : "number off" }, text);
  });
  const head = [columnHead(terms.member), currencies.map(numberHead)];
  const foot = row(rowHead(words.sum), sums);
  return table({ class: "balances", label: words.balances, head, rows, foot });
}

/** Returns all journals, with links between each reversal and its original. Highlights the `fresh` ones. */
export function linkedJournals(book: Book, group: BookGroup, fresh?: ReadonlySet<string>): Markup {
  return journalTable(group.journals, {
    book,
    group,
    language: pageLanguage,
    caption: element("caption", { class: "visually-hidden" }, words.journals),
    attributes: (it) => ({ id: journalId(it.sequence), class: fresh?.has(it.journal) && "fresh" }),
    remarks: (shown) =>
      group.journals.flatMap(({ journal, reverses, sequence }) => {
        if (journal === shown.reverses) return [journalLink(sequence, terms.reverses(sequence))];
        return reverses === shown.journal
          ? [journalLink(sequence, words.takenBackBy(sequence))]
          : [];
      }),
  });
}

export function journalLink(sequence: number, text: string): Markup {
  return element("a", { href: `#${journalId(sequence)}` }, text);
}

function journalId(sequence: number): string {
  return `live-journal-${sequence}`;
}
