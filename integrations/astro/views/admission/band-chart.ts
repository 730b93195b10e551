import type { Admission } from "@receipts/formats/solver/admission.ts";
import { formatUnits } from "@receipts/formats/solver/admission-messages.ts";
import { element, type Markup, type MarkupElement, withSources } from "@receipts/markup/markup.ts";
import { type BandFrame, estimateWidth } from "./band-frame.ts";
import {
  areLabelsLegible,
  listEndLabels,
  spreadHeight,
  spreadLabels,
  type ValueLabel,
} from "./band-labels.ts";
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

type BandOptions = Omit<ChartOptions, "name">;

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
  const { frame } = options;
  let addedHeight = 0;
  const rows = layout.rows.map((row, index) => {
    const ends = listEndLabels(row, frame);
    const isCrowded = isBandCrowded(row, layout, options);
    const above = isCrowded ? spreadHeight.above : 0;
    const below = isCrowded && ends.length > 0 ? spreadHeight.below : 0;
    const y = row.y + addedHeight + above;
    addedHeight += above + below;
    const notes = renderNotes(row, layout, options);
    const band = element(
      "g",
      { transform: `translate(0 ${y})` },
      (isCrowded ? renderCrowdedBand : renderBand)(row, layout, options),
      below > 0 ? element("g", { transform: `translate(0 ${below})` }, notes) : notes,
    );
    return withSources(band, `/keys/${index}`);
  });
  return renderChartFrame({ ...layout, height: layout.height + addedHeight }, options, rows);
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

/** Draws the deferred operations and the lists below a band. */
function renderNotes(row: BandRow, layout: BandLayout, options: ChartOptions): Markup {
  const { overshoots, hiddenOvershoots } = row;
  const { frame, messages } = options;
  return [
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
  ];
}

/** Draws a key's name, admitted operations, limits, and its initial, lowest and highest balance. */
export function renderBand(row: BandRow, layout: BandLayout, options: BandOptions): Markup {
  return [
    renderName(row, options.frame, 0),
    renderRange(row, layout, options),
    listValueLabels(row, layout, options).map((label) =>
      renderLabel(label.name, label, label.text),
    ),
    renderTick("start", row.start.x),
  ];
}

/** Draws a band in a row of fixed height. If its labels do not fit at their values, they are spread in the line above it. */
export function renderFixedBand(row: BandRow, layout: BandLayout, options: BandOptions): Markup {
  if (!isBandCrowded(row, layout, options)) return renderBand(row, layout, options);
  const { frame } = options;
  const labels = [
    ...listValueLabels(row, layout, options).filter(({ name }) => name !== "end"),
    ...listEndLabels(row, frame),
  ];
  return [
    renderName(row, frame, 0),
    renderRange(row, layout, options),
    spreadLabels(labels, frame.width).map(({ lineX, ...label }) => [
      element("line", { class: "leader", x1: lineX, x2: label.x, y1: bandTop, y2: 14 }),
      renderLabel(label.name, { ...label, y: 12 }, label.text),
    ]),
    renderTick("start", row.start.x),
  ];
}

function isBandCrowded(row: BandRow, layout: BandLayout, options: BandOptions): boolean {
  const { frame } = options;
  const isShown = ({ text }: ValueLabel) => row.ends.some((end) => end.text === text);
  return (
    !listEndLabels(row, frame).every(isShown) ||
    !areLabelsLegible(listValueLabels(row, layout, options), frame)
  );
}

/** Draws a band whose labels do not fit at their values. They are spread above and below it, each with a leader line. */
function renderCrowdedBand(row: BandRow, layout: BandLayout, options: BandOptions): Markup {
  const { frame } = options;
  const above = listValueLabels(row, layout, options)
    .filter(({ name }) => name !== "end")
    .map((label) => ({ ...label, y: label.y - spreadHeight.above }));
  const renderLine = (labels: readonly ValueLabel[], y1: number, y2: number) =>
    spreadLabels(labels, frame.width).map((label) => [
      element("line", { class: "leader", x1: label.lineX, x2: label.x, y1, y2 }),
      renderLabel(label.name, label, label.text),
    ]);
  return [
    renderName(row, frame, spreadHeight.above),
    renderRange(row, layout, options),
    renderLine(above, bandTop - 6, 3),
    renderLine(listEndLabels(row, frame), bandTop + bandHeight, bandTop + bandHeight + 10),
    renderTick("start", row.start.x),
  ];
}

function renderName({ key }: BandRow, frame: BandFrame, raisedBy: number): MarkupElement {
  const y = frame.hasNamesAbove ? -6 - raisedBy : bandCenterY + 5;
  return renderLabel("name", { x: 0, y }, shorten(key.key, frame.width));
}

/** Draws the axis, the admitted operations and the lines of the limits. */
function renderRange(
  { segments, limits }: BandRow,
  { left, right }: BandLayout,
  { getEmphasis }: BandOptions,
): Markup {
  return [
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
    limits.map(({ x }) => renderTick("limit", x)),
  ];
}

/** Lists the labels of a band from the lowest value, at the positions that they have if there is room. */
function listValueLabels(
  { start, ends, limits }: BandRow,
  { right }: BandLayout,
  { frame, messages }: BandOptions,
): readonly ValueLabel[] {
  const anchor = start.x > right - 20 ? "end" : "middle";
  const toLimitLabel = (limit: BandLimit): ValueLabel => ({
    name: "soft",
    text: formatLimit(limit, frame, messages),
    lineX: limit.x,
    x: limit.labelX,
    y: 12,
    anchor: limit.labelSide === "left" ? "end" : "start",
  });
  const endLabels = ends.map(
    ({ isAbove, ...end }): ValueLabel => ({
      ...end,
      name: "end",
      lineX: end.x,
      y: isAbove ? 12 : bandCenterY + 4.5,
    }),
  );
  const labels: readonly ValueLabel[] = [
    ...limits.filter(({ kind }) => kind === "at_least").map(toLimitLabel),
    ...endLabels,
    { ...start, name: "value", lineX: start.x, y: 12, anchor },
    ...limits.filter(({ kind }) => kind === "at_most").map(toLimitLabel),
  ];
  return labels.toSorted((a, b) => a.lineX - b.lineX);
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

type LabelPosition = {
  readonly x: number;
  readonly y: number;
  readonly anchor?: string;
  readonly width?: number | undefined;
};

export function renderLabel(
  name: string,
  { x, y, anchor, width }: LabelPosition,
  text: string,
): MarkupElement {
  const condensed =
    width === undefined ? {} : { textLength: width, lengthAdjust: "spacingAndGlyphs" };
  return element("text", { class: name, x, y, "text-anchor": anchor, ...condensed }, text);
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
