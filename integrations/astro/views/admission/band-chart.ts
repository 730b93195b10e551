import type { Admission } from "@receipts/formats/solver/admission.ts";
import { formatUnits } from "@receipts/formats/solver/admission-messages.ts";
import { element, type Markup, type MarkupElement, withSources } from "../markup.ts";
import { type BandFrame, estimateWidth } from "./band-frame.ts";
import {
  type BandLayout,
  type BandLimit,
  type BandOvershoot,
  type BandRow,
  bandHeight,
  bandTop,
  layOutEscrowBands,
  listLineHeight,
} from "./band-layout.ts";
import type { ChartText } from "./chart-text.ts";
import { nameCharacterWidth } from "./fit-frame.ts";

type ChartOptions = {
  readonly frame: BandFrame;
  readonly messages: ChartText;
  /** The prefix of the chart's ids, unique on the page. */
  readonly name: string;
  /** Returns a further class for a segment that stands out. */
  readonly getEmphasis?: (segment: BandRow["segments"][number]) => string | undefined;
};

/** No line has room for more operations. The rest are counted. */
const listedMax = 12;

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
  { frame, messages, name }: ChartOptions,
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
    element("desc", { id: `${name}-description` }, describeBands(layout, messages, frame.decimals)),
    rows,
  );
}

/** Describes each interval in words, for a screen reader. */
export function describeBands(
  { rows }: BandLayout,
  messages: ChartText,
  decimals?: number,
): string {
  const format = (units: string) => formatUnits(units, decimals);
  const descriptions = rows.map(({ key: { key, initial, interval } }) =>
    messages.describe(key, format(interval.low), format(interval.high), format(initial)),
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
    frame.compact ? renderOperationLists(row, layout.left, options) : undefined,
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
    element(
      "text",
      { class: "name", x: 0, y: frame.hasNamesAbove ? -6 : bandCenterY + 5 },
      shorten(key.key, frame.width),
    ),
    element("line", { class: "base", x1: left, x2: right, y1: bandCenterY, y2: bandCenterY }),
    segments.map((piece) => [
      element("rect", {
        class: ["admitted", piece.width < 3 && "thin", getEmphasis?.(piece)]
          .filter(Boolean)
          .join(" "),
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
export function renderExcess(
  { kind, from, to, limit, y, labelBelow }: BandOvershoot,
  label: string,
): Markup {
  const beside =
    kind === "over"
      ? { x: from - 8, y: y + 4, anchor: "end" }
      : { x: from + 8, y: y + 4, anchor: "start" };
  return [
    element("line", { class: "excess within", x1: from, x2: limit, y1: y, y2: y }),
    element("line", { class: "excess beyond", x1: limit, x2: to, y1: y, y2: y }),
    element("line", { class: "limit", x1: limit, x2: limit, y1: y - 6, y2: y + 6 }),
    withSources(
      renderLabel("refusal", labelBelow ?? beside, label),
      "/operations/*/why/*/shortfall",
    ),
  ];
}

/** Lists the operations below a band that is too small for their names. */
function renderOperationLists(
  { key, listY }: BandRow,
  left: number,
  { frame, messages }: ChartOptions,
): Markup {
  const formatOperations = (list: readonly { id: string; amount: string }[]) => {
    const items = list.map(({ id, amount }) => `${id} ${formatUnits(amount, frame.decimals)}`);
    const cutAfter = (count: number) =>
      count === items.length
        ? items
        : [...items.slice(0, count), messages.others(items.length - count)];
    const fits = (count: number) =>
      estimateWidth(messages.credits(cutAfter(count)), 6.5) <= frame.width - left;
    let count = Math.min(items.length, listedMax);
    while (count > 0 && !fits(count)) count -= 1;
    return cutAfter(count);
  };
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

/** Cuts off a name that is wider than the chart. The chart's description and its table have the whole name. */
function shorten(name: string, width: number): string {
  const share = width / estimateWidth(name, nameCharacterWidth);
  const characters = [...name];
  return share >= 1 ? name : `${characters.slice(0, characters.length * share - 2).join("")}…`;
}

function formatLimit({ kind, limit }: BandLimit, frame: BandFrame, messages: ChartText): string {
  if (frame.compact) return `${kind === "at_least" ? "≥" : "≤"} ${limit}`;
  return kind === "at_least" ? messages.floor(limit) : messages.cap(limit);
}

function getLimitLabelPosition({ labelX, labelSide }: BandLimit): LabelPosition {
  return { x: labelX, y: 12, anchor: labelSide === "left" ? "end" : "start" };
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
