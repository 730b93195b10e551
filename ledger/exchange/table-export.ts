import type { BookGroup, BookJournal } from "@receipts/formats/ledger/book.ts";
import { decimalText } from "@receipts/formats/ledger/minor.ts";
import { exponentOf } from "../money/currency.ts";
import { csvFile, guarded } from "./csv.ts";
import { categories, exchangeText, idHeading, payersHeading, payersText } from "./own-entry.ts";

/**
 * Writes what stands in a group as a table for people: a row for each expense or payment, and a column for each
 * person with what they gave minus what they used. What was taken back is left out. An exchange has a row
 * for each currency, so that every column adds up to the member's balance. `evenly import` reads the table.
 */
export function tableExport({ members, journals }: BookGroup): string {
  const undone = new Set(journals.map(({ reverses }) => reverses));
  const names = namesApart(members);
  const rows = journals
    .filter(({ journal, reverses }) => reverses === null && !undone.has(journal))
    .toSorted((a, b) => (a.date < b.date ? -1 : Number(a.date > b.date)))
    .flatMap((journal) => {
      const currencies = new Set(journal.postings.map(({ currency }) => currency));
      return [...currencies].map((currency) => rowOf(journal, currency, names));
    });
  const people = [...names.values()].map(guarded);
  return csvFile([
    ["Date", "Description", "Category", "Cost", "Currency", payersHeading, ...people, idHeading],
    ...rows,
  ]);
}

/** Returns a unique column heading for each member, sorted by name. */
function namesApart(members: BookGroup["members"]): ReadonlyMap<string, string> {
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

function rowOf(
  journal: BookJournal,
  currency: string,
  names: ReadonlyMap<string, string>,
): readonly string[] {
  const { kind, key, date, postings } = journal;
  const exponent = exponentOf(currency) ?? 0n;
  const net = new Map<string, bigint>();
  const own = postings.filter((posting) => posting.currency === currency);
  for (const { member, minor } of own) net.set(member, (net.get(member) ?? 0n) + minor);
  const giving = own.filter(({ kind: is }) => givingKinds.has(is));
  const cost = giving.reduce((sum, { minor }) => sum + minor, 0n);
  const payers = giving
    .map(({ member, minor }) => ({ name: names.get(member) ?? member, minor }))
    .toSorted(byName);
  return [
    date,
    guarded(titleOf(journal, names)),
    kindNames.get(kind) ?? categories.expense,
    decimalText(cost, exponent),
    currency,
    guarded(payersText(payers, exponent)),
    ...[...names.keys()].map((member) => decimalText(net.get(member) ?? 0n, exponent)),
    /^\w+:([0-9a-f-]{36})(?::|$)/.exec(key)?.[1] ?? "",
  ];
}

/** The posting kinds of the paying side. */
const givingKinds: ReadonlySet<string> = new Set([
  "EXPENSE_PAID",
  "SETTLE_PAY",
  "WRITE_OFF_DEBTOR",
  "EXCHANGE_GIVE",
]);

const kindNames: ReadonlyMap<string, string> = new Map([
  ["SETTLEMENT", categories.payment],
  ["WRITE_OFF", categories.forgiven],
  ["EXCHANGE", categories.exchange],
]);

function titleOf(
  { kind, title, postings }: BookJournal,
  names: ReadonlyMap<string, string>,
): string {
  if (title !== null) return title;
  const [first, second, third] = postings;
  const name = (member = "") => names.get(member) ?? member;
  if (kind === "EXCHANGE") return exchangeText(amountText(first), amountText(third));
  const verb = kind === "WRITE_OFF" ? "was forgiven by" : "paid";
  return `${name(first?.member)} ${verb} ${name(second?.member)}`;
}

function amountText(posting: BookJournal["postings"][number] | undefined): string {
  if (posting === undefined) return "";
  const { minor, currency } = posting;
  return `${decimalText(minor < 0n ? -minor : minor, exponentOf(currency) ?? 0n)} ${currency}`;
}
