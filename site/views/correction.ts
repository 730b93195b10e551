import { forgeryWords } from "../i18n/forgery-words.ts";
import type { Language } from "../i18n/language.ts";
import { element, type Markup } from "../markup/markup.ts";
import { columnHead, row, rowHead, table } from "./table.ts";
import { signedYen } from "./yen.ts";

/** What one journal gives each member, in the order of the members. */
export type Nets = readonly bigint[];

/**
 * Returns the three journals of a corrected bill that the last member paid and all share equally. Prices are
 * multiples of `members`, so nothing is rounded.
 */
export function correctionOf(typed: bigint, real: bigint, members: number): readonly Nets[] {
  const netsOf = (price: bigint) =>
    Array.from({ length: members }, (_, member) => {
      const share = -price / BigInt(members);
      return member === members - 1 ? price + share : share;
    });
  return [netsOf(typed), netsOf(typed).map((net) => -net), netsOf(real)];
}

/** Renders the journals as a table: each row adds up to zero, each column to what its member is owed. */
export function correctionTable(
  journals: readonly Nets[],
  names: readonly string[],
  language: Language,
): Markup {
  const { correction: words } = forgeryWords[language];
  const amount = (net: bigint, name = "amount") => element("td", { class: name }, signedYen(net));
  const netRow = (title: string | undefined, nets: Nets) =>
    row([rowHead(title), nets.map((net) => amount(net)), amount(sumOf(nets), "amount zero")]);
  const owed = names.map((_, member) => sumOf(journals.map((nets) => nets[member] ?? 0n)));
  return table({
    head: [words.journal, ...names, words.sum].map(columnHead),
    rows: journals.map((nets, at) => netRow(words.rows[at], nets)),
    foot: netRow(words.owed, owed),
  }).children;
}

function sumOf(amounts: readonly bigint[]): bigint {
  return amounts.reduce((sum, amount) => sum + amount, 0n);
}
