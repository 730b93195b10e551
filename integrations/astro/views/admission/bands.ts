import type { Admission } from "@receipts/formats/solver/admission.ts";
import { formatUnits } from "@receipts/formats/solver/admission-messages.ts";
import { element, type Markup, type MarkupElement, withSources } from "@receipts/markup/markup.ts";
import {
  cell,
  columnHead,
  numberCell,
  numberHead,
  row,
  rowHead,
  scrollable,
  table,
} from "@receipts/markup/table.ts";
import { viewScroll } from "../view-scroll.ts";
import { renderBandChart } from "./band-chart.ts";
import { narrowFrame, wideFrame } from "./band-frame.ts";
import type { AdmissionText } from "./english.ts";
import { fitFrame } from "./fit-frame.ts";

/**
 * Renders the escrow intervals (the lowest and highest value that each key can reach in any order) as a chart of bands
 * and as a table. The chart is rendered in a wide and a narrow size, and the style sheet shows one of them.
 */
export function renderBands(
  admission: Pick<Admission, "keys" | "operations" | "scale">,
  { bands: messages }: AdmissionText,
  name: string,
): MarkupElement {
  const wide = fitFrame(wideFrame, admission, admission.scale);
  const narrow = fitFrame(narrowFrame, admission, admission.scale);
  const renderChart = (frame: typeof wideFrame, size: string) =>
    renderBandChart(admission, { frame, messages, name: `${name}-${size}` });
  return element(
    "figure",
    { class: "receipts-view wide bands" },
    element("div", { class: "only-wide" }, renderChart(wide, "wide")),
    element("div", { class: "only-narrow" }, renderChart(narrow, "narrow")),
    element(
      "figcaption",
      {},
      messages.caption,
      wide.hasOwnScales ? ` ${messages.ownScales}` : undefined,
    ),
    element(
      "details",
      { class: "receipts-fold" },
      element("summary", {}, messages.asTable),
      renderBandTable(admission, messages),
    ),
  );
}

export function renderBandTable(
  { keys, scale }: Pick<Admission, "keys" | "scale">,
  messages: AdmissionText["bands"],
): Markup {
  const format = (units: string) => formatUnits(units, scale);
  const numbers = [messages.initial, messages.low, messages.high, messages.final];
  const head = [columnHead(messages.key), numbers.map(numberHead), columnHead(messages.limits)];
  const rows = keys.map(({ key, initial, final, interval, bounds }, index) => {
    const limits = bounds.map(({ name, kind, limit }) =>
      kind === "at_least"
        ? messages.atLeast(name, format(limit))
        : messages.atMost(name, format(limit)),
    );
    const amounts = [initial, interval.low, interval.high, final].map(format).map(numberCell);
    return withSources(
      row(
        rowHead(element("code", {}, key)),
        amounts,
        cell(limits.map((limit) => element("div", { class: "bound" }, limit))),
      ),
      `/keys/${index}`,
    );
  });
  return scrollable(
    messages.title,
    table({ class: "receipts-view intervals", head, rows }),
    viewScroll,
  );
}
