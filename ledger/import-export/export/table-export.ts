import { formatDecimal } from "@receipts/formats/ledger/format-decimal.ts";
import {
  isOriginalKind,
  type OriginalJournalKind,
} from "@receipts/formats/ledger/journal-kinds.ts";
import { isPayingPosting } from "@receipts/formats/ledger/posting-kinds.ts";
import type { SnapshotGroup, SnapshotJournal } from "@receipts/formats/ledger/snapshot.ts";
import { getCurrencyExponent } from "../../money/currency.ts";
import { escapeFormula, formatCsv } from "../csv.ts";
import {
  entryCategories,
  entryIdHeader,
  formatExchangeTitle,
  formatPayers,
  payersHeader,
} from "../formats/evenly-table.ts";

/**
 * Formats a group's entries as a human-readable table. It has one row per expense or payment, and one column per
 * member with what they paid minus their share. Reversed entries are omitted. An exchange has a row for each currency,
 * so that every column adds up to the member's balance. `evenly import` can read the table.
 */
export function exportTable({ members, journals }: SnapshotGroup): string {
  const reversed = new Set(journals.map(({ reverses }) => reverses));
  const names = buildUniqueNames(members);
  const rows = journals
    .filter(isOriginal)
    .filter(({ journal }) => !reversed.has(journal))
    .toSorted((a, b) => (a.date < b.date ? -1 : Number(a.date > b.date)))
    .flatMap((journal) => {
      const currencies = new Set(journal.postings.map(({ currency }) => currency));
      return [...currencies].map((currency) => buildRow(journal, currency, names));
    });
  const people = [...names.values()].map(escapeFormula);
  return formatCsv([
    ["Date", "Description", "Category", "Cost", "Currency", payersHeader, ...people, entryIdHeader],
    ...rows,
  ]);
}

type OriginalJournal = SnapshotJournal & { readonly kind: OriginalJournalKind };

function isOriginal(journal: SnapshotJournal): journal is OriginalJournal {
  return journal.reverses === null && isOriginalKind(journal.kind);
}

/** Returns a unique column heading for each member, sorted by name. */
function buildUniqueNames(members: SnapshotGroup["members"]): ReadonlyMap<string, string> {
  const counts = new Map<string, number>();
  return new Map(
    members.toSorted(byName).map(({ member, name }) => {
      const count = (counts.get(name) ?? 0) + 1;
      counts.set(name, count);
      return [member, count === 1 ? name : `${name} (${count})`];
    }),
  );
}

function byName(a: { readonly name: string }, b: { readonly name: string }): number {
  return a.name < b.name ? -1 : Number(a.name > b.name);
}

function buildRow(
  journal: OriginalJournal,
  currency: string,
  names: ReadonlyMap<string, string>,
): readonly string[] {
  const { kind, key, date, postings } = journal;
  const exponent = getCurrencyExponent(currency) ?? 0n;
  const net = new Map<string, bigint>();
  const currencyPostings = postings.filter((posting) => posting.currency === currency);
  for (const { member, minor } of currencyPostings)
    net.set(member, (net.get(member) ?? 0n) + minor);
  const payerPostings = currencyPostings.filter(isPayingPosting);
  const cost = payerPostings.reduce((sum, { minor }) => sum + minor, 0n);
  const payers = payerPostings
    .map(({ member, minor }) => ({ name: names.get(member) ?? member, minor }))
    .toSorted(byName);
  return [
    date,
    escapeFormula(formatTitle(journal, names)),
    categoryByKind[kind],
    formatDecimal(cost, exponent),
    currency,
    escapeFormula(formatPayers(payers, exponent)),
    ...[...names.keys()].map((member) => formatDecimal(net.get(member) ?? 0n, exponent)),
    /^\w+:([0-9a-f-]{36})(?::|$)/.exec(key)?.[1] ?? "",
  ];
}

const categoryByKind: Readonly<Record<OriginalJournalKind, string>> = {
  EXPENSE: entryCategories.expense,
  SETTLEMENT: entryCategories.payment,
  WRITE_OFF: entryCategories.forgiven,
  EXCHANGE: entryCategories.exchange,
};

function formatTitle(
  { kind, title, postings }: OriginalJournal,
  names: ReadonlyMap<string, string>,
): string {
  if (title !== null) return title;
  const [first, second, third] = postings;
  const name = (member = "") => names.get(member) ?? member;
  switch (kind) {
    case "EXPENSE":
    case "SETTLEMENT":
      return `${name(first?.member)} paid ${name(second?.member)}`;
    case "WRITE_OFF":
      return `${name(first?.member)} was forgiven by ${name(second?.member)}`;
    case "EXCHANGE":
      return formatExchangeTitle(formatPostingAmount(first), formatPostingAmount(third));
  }
}

function formatPostingAmount(posting: SnapshotJournal["postings"][number] | undefined): string {
  if (posting === undefined) return "";
  const { minor, currency } = posting;
  return `${formatDecimal(minor < 0n ? -minor : minor, getCurrencyExponent(currency) ?? 0n)} ${currency}`;
}
