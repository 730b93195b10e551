import type { Language } from "@receipts/formats/site/languages.ts";
import { forgeryMessages } from "../i18n/messages/forgery.ts";
import { element, type Markup } from "../markup/markup.ts";
import { columnHead, row, rowHead, table } from "./table.ts";
import { formatSignedYen } from "./yen.ts";

/** One journal's net amount for each member, in member order. */
export type NetAmounts = readonly bigint[];

/**
 * Returns the three journals of a corrected bill: the original entry, its reversal and the corrected entry. The last
 * member paid the bill, and all members share it equally. Prices are multiples of `memberCount`, so nothing is
 * rounded.
 */
export function computeCorrectionJournals(
  enteredPrice: bigint,
  correctPrice: bigint,
  memberCount: number,
): readonly NetAmounts[] {
  const computeNets = (price: bigint) =>
    Array.from({ length: memberCount }, (_, member) => {
      const share = -price / BigInt(memberCount);
      return member === memberCount - 1 ? price + share : share;
    });
  return [
    computeNets(enteredPrice),
    computeNets(enteredPrice).map((net) => -net),
    computeNets(correctPrice),
  ];
}

/** Renders the journals as a table. Each row sums to zero, and each column sums to the amount that its member is owed. */
export function renderCorrectionTable(
  journals: readonly NetAmounts[],
  names: readonly string[],
  language: Language,
): Markup {
  const { correction: messages } = forgeryMessages[language];
  const renderAmountCell = (net: bigint, className = "amount") =>
    element("td", { class: className }, formatSignedYen(net));
  const renderNetRow = (title: string | undefined, nets: NetAmounts) =>
    row([
      rowHead(title),
      nets.map((net) => renderAmountCell(net)),
      renderAmountCell(sumAmounts(nets), "amount zero"),
    ]);
  const owed = names.map((_, member) => sumAmounts(journals.map((nets) => nets[member] ?? 0n)));
  return table({
    head: [messages.journal, ...names, messages.sum].map(columnHead),
    rows: journals.map((nets, index) => renderNetRow(messages.rows[index], nets)),
    foot: renderNetRow(messages.owed, owed),
  }).children;
}

function sumAmounts(amounts: readonly bigint[]): bigint {
  return amounts.reduce((sum, amount) => sum + amount, 0n);
}
