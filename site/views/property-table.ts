import type {
  InterleavingProperty,
  InterleavingResult,
} from "@receipts/formats/solver/interleaving.ts";
import {
  createVerdictBadge,
  element,
  type Markup,
  type MarkupElement,
} from "@receipts/markup/markup.ts";
import { cell, columnHead, row, rowHead, scrollable, table } from "@receipts/markup/table.ts";
import type { InterleavingMessages } from "../i18n/en/interleaving.ts";

/** The badge style for each verdict. */
const badgeStyleByVerdict = {
  holds: "good",
  violated: "bad",
  inconclusive: "inconclusive",
} as const;

/**
 * Renders a table of the properties with their verdicts and exact interleaving counts, followed by a summary of the
 * explored state space.
 */
export function renderPropertyTable(
  { properties, explored }: InterleavingResult,
  messages: InterleavingMessages,
): Markup {
  const total = explored?.interleavings ?? undefined;
  const verdicts = table({
    class: "properties",
    label: messages.properties,
    head: [messages.property, messages.verdict, messages.interleavings].map(columnHead),
    rows: properties.map((property) => renderPropertyRow(property, total, messages)),
  });
  return [
    scrollable(messages.properties, verdicts),
    element("p", {}, formatExplored(explored, messages)),
  ];
}

function renderPropertyRow(
  property: InterleavingProperty,
  total: string | undefined,
  messages: InterleavingMessages,
): MarkupElement {
  const { name, verdict, interleavings, reason } = property;
  const countText =
    interleavings === null || total === undefined
      ? messages.notCounted
      : messages.countSummary(property, interleavings, total);
  const reasonLine = reason === null ? undefined : [element("br"), reason];
  return row(
    rowHead([
      messages.translateName(name),
      element("br"),
      element("small", {}, messages.expectation(property)),
    ]),
    cell([
      createVerdictBadge(badgeStyleByVerdict[verdict], messages.verdicts[verdict]),
      reasonLine,
    ]),
    cell(countText),
  );
}

function formatExplored(
  explored: InterleavingResult["explored"],
  messages: InterleavingMessages,
): string {
  if (explored === null) return messages.notExplored;
  const { interleavings, states, steps, bound } = explored;
  return interleavings === null
    ? messages.stoppedAt(bound)
    : messages.explored(interleavings, states, steps);
}
