import type { Admission } from "@receipts/formats/solver/admission.ts";
import { narrowFrame, wideFrame } from "../charts/escrow-bands.ts";
import type { AdmissionMessages } from "../i18n/en/admission.ts";
import { element, type Markup, type MarkupElement, withSources } from "../markup/markup.ts";
import { renderBandChart } from "./band-chart.ts";
import {
  cell,
  columnHead,
  numberCell,
  numberHead,
  row,
  rowHead,
  scrollable,
  table,
} from "./table.ts";

/**
 * Renders the escrow intervals (the lowest and highest value that each key can reach in any order) as a chart of bands
 * and as a table. The chart is rendered in a wide and a narrow size, and the style sheet shows one of them.
 */
export function renderBands(
  admission: Pick<Admission, "keys" | "operations">,
  { bands: messages }: AdmissionMessages,
  name: string,
): MarkupElement {
  const renderChart = (frame: typeof wideFrame, size: string) =>
    renderBandChart(admission, { frame, messages, name: `${name}-${size}` });
  return element(
    "figure",
    { class: "wide bands" },
    element("div", { class: "only-wide" }, renderChart(wideFrame, "wide")),
    element("div", { class: "only-narrow" }, renderChart(narrowFrame, "narrow")),
    element("figcaption", {}, messages.caption),
    element(
      "details",
      { class: "receipts-fold" },
      element("summary", {}, messages.asTable),
      renderBandTable(admission, messages),
    ),
  );
}

export function renderBandTable(
  { keys }: Pick<Admission, "keys">,
  messages: AdmissionMessages["bands"],
): Markup {
  const numbers = [messages.initial, messages.low, messages.high, messages.final];
  const head = [columnHead(messages.key), numbers.map(numberHead), columnHead(messages.limits)];
  const rows = keys.map(({ key, initial, final, interval, bounds }, index) => {
    const limits = bounds.map(({ name, kind, limit }) =>
      kind === "at_least" ? messages.atLeast(name, limit) : messages.atMost(name, limit),
    );
    const amounts = [initial, interval.low, interval.high, final].map(numberCell);
    return withSources(
      row(rowHead(element("code", {}, key)), amounts, cell(limits.join("; "))),
      `/keys/${index}`,
    );
  });
  return scrollable(messages.title, table({ class: "intervals", head, rows }));
}
