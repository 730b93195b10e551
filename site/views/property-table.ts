import type { Interleaving, InterleavingProperty } from "@receipts/formats/solver/interleaving.ts";
import type { InterleavingWords } from "../i18n/interleaving-words.ts";
import { element, type Markup, type MarkupElement, mark } from "../markup/markup.ts";
import { cell, columnHead, row, rowHead, scrollable, table } from "./table.ts";

/** The style of mark for each verdict. */
const looks = { holds: "good", violated: "bad", inconclusive: "inconclusive" } as const;

/** Renders the properties with verdicts and exact counts, and how much was explored for them. */
export function propertyTable(
  { properties, explored }: Interleaving,
  words: InterleavingWords,
): Markup {
  const all = explored?.interleavings ?? undefined;
  const verdicts = table({
    class: "properties",
    label: words.properties,
    head: [words.property, words.verdict, words.interleavings].map(columnHead),
    rows: properties.map((property) => propertyRow(property, all, words)),
  });
  return [scrollable(words.properties, verdicts), element("p", {}, exploredText(explored, words))];
}

function propertyRow(
  property: InterleavingProperty,
  all: string | undefined,
  words: InterleavingWords,
): MarkupElement {
  const { name, verdict, interleavings, reason } = property;
  const counted =
    interleavings === null || all === undefined
      ? words.notCounted
      : words.counted(property, interleavings, all);
  const why = reason === null ? undefined : [element("br"), reason];
  return row(
    rowHead([words.named(name), element("br"), element("small", {}, words.asked(property))]),
    cell([mark(looks[verdict], words.verdicts[verdict]), why]),
    cell(counted),
  );
}

function exploredText(explored: Interleaving["explored"], words: InterleavingWords): string {
  if (explored === null) return words.notExplored;
  const { interleavings, states, steps, bound } = explored;
  return interleavings === null
    ? words.stoppedAt(bound)
    : words.explored(interleavings, states, steps);
}
