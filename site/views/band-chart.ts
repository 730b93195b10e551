import type { Admission } from "@receipts/formats/solver/admission.ts";
import {
  type BandFrame,
  type BandLayout,
  type BandLimit,
  type BandOvershoot,
  type BandRow,
  bandHeight,
  bandTop,
  layOutEscrowBands,
  listLineHeight,
} from "../charts/escrow-bands.ts";
import type { EscrowChartMessages } from "../i18n/en/escrow-chart.ts";
import { element, type Markup, type MarkupElement, withSources } from "../markup/markup.ts";

type ChartOptions = {
  readonly frame: BandFrame;
  readonly messages: EscrowChartMessages;
  /** The prefix of the chart's ids, unique on the page. */
  readonly name: string;
  /** Returns a further class for a segment that stands out. */
  readonly getEmphasis?: (segment: BandRow["segments"][number]) => string | undefined;
};

export const bandCenterY = bandTop + bandHeight / 2;

/**
 * Renders the escrow chart as SVG. Each key has a band that spans the lowest to the highest value that it can reach.
 * The style sheet supplies the colours for both themes.
 */
export function renderBandChart(
  admission: Pick<Admission, "keys" | "operations">,
  options: ChartOptions,
): MarkupElement {
  const layout = layOutEscrowBands(admission, options.frame);
  const rows = layout.rows.map((row, index) =>
    withSources(renderBandRow(row, layout, options), `/keys/${index}`),
  );
  return renderChartFrame(layout, options, rows);
}

/** Wraps the rows of a chart in an SVG element, with a description of each interval. */
export function renderChartFrame(
  layout: BandLayout,
  { messages, name }: ChartOptions,
  rows: Markup,
): MarkupElement {
  return element(
    "svg",
    {
      class: "band-picture",
      viewBox: `0 0 ${layout.width} ${layout.height}`,
      role: "img",
      "aria-labelledby": `${name}-title ${name}-description`,
    },
    element("title", { id: `${name}-title` }, messages.title),
    element("desc", { id: `${name}-description` }, describeBands(layout, messages)),
    rows,
  );
}

/** Describes each interval in words, for a screen reader. */
export function describeBands({ rows }: BandLayout, messages: EscrowChartMessages): string {
  const descriptions = rows.map(({ key: { key, initial, interval } }) =>
    messages.describe(key, interval.low, interval.high, initial),
  );
  return descriptions.join(" ");
}

function renderBandRow(row: BandRow, layout: BandLayout, options: ChartOptions): MarkupElement {
  const { y, overshoots, hiddenOvershoots } = row;
  const { frame, messages } = options;
  return element(
    "g",
    { transform: `translate(0 ${y})` },
    renderBand(row, layout, options),
    overshoots.map((excess) =>
      renderExcess(excess, messages[excess.kind](excess.id, excess.shortfall)),
    ),
    hiddenOvershoots === undefined
      ? undefined
      : renderLabel(
          "soft",
          { x: layout.left, y: hiddenOvershoots.y },
          messages.more(hiddenOvershoots.count),
        ),
    frame.compact ? renderOperationLists(row, layout.left, messages) : undefined,
  );
}

/** Draws a key's name, admitted operations, limits, and its initial, lowest and highest balance. */
export function renderBand(
  { key, start, segments, ends, limits }: BandRow,
  { left, right }: BandLayout,
  { frame, messages, getEmphasis }: Omit<ChartOptions, "name">,
): Markup {
  const anchor = start.x > right - 20 ? "end" : "middle";
  return [
    element("text", { class: "name", x: 0, y: bandCenterY + 5 }, key.key),
    element("line", { class: "base", x1: left, x2: right, y1: bandCenterY, y2: bandCenterY }),
    segments.map((piece) => [
      element("rect", {
        class: `admitted ${getEmphasis?.(piece) ?? ""}`.trim(),
        x: piece.x,
        y: bandTop,
        width: piece.width,
        height: bandHeight,
      }),
      piece.showsName
        ? renderLabel(
            "piece",
            { x: piece.x + piece.width / 2, y: bandCenterY + 4.5, anchor: "middle" },
            piece.id,
          )
        : undefined,
    ]),
    limits.map((limit) => [
      renderTick("limit", limit.x),
      renderLabel("soft", getLimitLabelPosition(limit), formatLimit(limit, frame, messages)),
    ]),
    ends.map((end) =>
      renderLabel("end", { ...end, y: end.isAbove ? 12 : bandCenterY + 4.5 }, end.text),
    ),
    renderTick("start", start.x),
    renderLabel("value", { x: start.x, y: 12, anchor }, start.text),
  ];
}

/** Draws how far a deferred operation would push the value past a limit. */
export function renderExcess({ kind, from, to, limit, y }: BandOvershoot, label: string): Markup {
  const position =
    kind === "over"
      ? { x: from - 8, y: y + 4, anchor: "end" }
      : { x: from + 8, y: y + 4, anchor: "start" };
  return [
    element("line", { class: "excess within", x1: from, x2: limit, y1: y, y2: y }),
    element("line", { class: "excess beyond", x1: limit, x2: to, y1: y, y2: y }),
    element("line", { class: "limit", x1: limit, x2: limit, y1: y - 6, y2: y + 6 }),
    withSources(renderLabel("refusal", position, label), "/operations/*/why/*/shortfall"),
  ];
}

/** Lists the operations below a band that is too small for their names. */
function renderOperationLists(
  { key, listY }: BandRow,
  left: number,
  messages: EscrowChartMessages,
): Markup {
  const formatOperations = (list: readonly { id: string; amount: string }[]) =>
    list.map(({ id, amount }) => `${id} ${amount}`);
  const creditsY = listY + (key.debits.length > 0 ? listLineHeight : 0);
  return [
    key.debits.length > 0
      ? renderLabel("soft", { x: left, y: listY }, messages.debits(formatOperations(key.debits)))
      : undefined,
    key.credits.length > 0
      ? renderLabel(
          "soft",
          { x: left, y: creditsY },
          messages.credits(formatOperations(key.credits)),
        )
      : undefined,
  ];
}

function formatLimit(
  { kind, limit }: BandLimit,
  frame: BandFrame,
  messages: EscrowChartMessages,
): string {
  if (frame.compact) return `${kind === "at_least" ? "≥" : "≤"} ${limit}`;
  return kind === "at_least" ? messages.floor(limit) : messages.cap(limit);
}

function getLimitLabelPosition({ x, labelSide: side }: BandLimit): LabelPosition {
  return side === "left" ? { x: x - 5, y: 12, anchor: "end" } : { x, y: 12, anchor: "start" };
}

type LabelPosition = { readonly x: number; readonly y: number; readonly anchor?: string };

export function renderLabel(
  name: string,
  { x, y, anchor }: LabelPosition,
  text: string,
): MarkupElement {
  return element("text", { class: name, x, y, "text-anchor": anchor }, text);
}

/** Draws a cross on a band, at a balance that is wrong. */
export function renderCross(x: number): MarkupElement {
  return element("path", { class: "cross", d: `M${x} ${bandCenterY}m-6 -6l12 12m0 -12l-12 12` });
}

/** Draws a line across a band. */
function renderTick(name: string, x: number): MarkupElement {
  const y2 = bandTop + bandHeight + 3;
  return element("line", { class: name, x1: x, x2: x, y1: bandTop - 6, y2 });
}
