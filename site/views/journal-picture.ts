import { element, type Markup, withSources } from "@receipts/markup/markup.ts";
import { row, rowHead, table } from "@receipts/markup/table.ts";
import { formatSignedYen } from "./yen.ts";

/** Journals side by side, oldest first, above the totals that they change. Amounts are in yen. */
export type JournalPicture = {
  /** The name of the picture, for screen readers. */
  readonly label: string;
  /** The name of each posting. All the journals have the same members in the same order. */
  readonly postingNames: readonly string[];
  readonly journals: readonly PicturedJournal[];
  readonly totals: readonly RunningTotal[];
};

type PicturedJournal = {
  readonly title: string;
  /** The journal's kind or idempotency key. */
  readonly code: string;
  /** The JSON pointer to the journal in its ledger's snapshot. */
  readonly source: string;
  readonly postings: readonly { readonly amount: bigint; readonly kind?: string }[];
};

type RunningTotal = {
  readonly name: string;
  /** The total before the first journal, and after each one. */
  readonly values: readonly bigint[];
  /** The value at the full height of the chart. It has the sign of the values. */
  readonly extent: bigint;
};

/** The heights of a chart's plot and of the label beside it, in pixels. */
const plotHeight = 56;
const labelHeight = 20;
/** The part of the first column that shows a total before any journal, as a percentage of its width. */
const openingWidth = 30;

/**
 * Returns the contents of a table with a column for each journal. The footer draws each total as a step chart, with a
 * step under the journal that causes it.
 */
export function renderJournalPicture(picture: JournalPicture): Markup {
  const { label, postingNames, journals, totals } = picture;
  const heads = journals.map(({ title, code }) =>
    element("th", { scope: "col" }, title, " ", element("code", {}, code)),
  );
  const rows = postingNames.map((name, index) =>
    row(
      rowHead(name),
      journals.map(({ postings, source }) => {
        const { amount = 0n, kind } = postings[index] ?? {};
        const content = [formatSignedYen(amount), " ", kind && element("code", {}, kind)];
        return withSources(element("td", {}, content), `${source}/postings/${index}/minor`);
      }),
    ),
  );
  const charts = totals.map((total) =>
    row(
      rowHead(total.name),
      journals.map((_, index) => element("td", {}, renderStep(total, index))),
    ),
  );
  const { children } = table({ label, head: [element("td"), heads], rows });
  return [children, element("tfoot", {}, charts)];
}

/** Draws a total before and after one journal. Horizontal positions are percentages, so the text keeps its size. */
function renderStep({ values, extent }: RunningTotal, journalIndex: number): Markup {
  const [before = 0n, after = 0n] = values.slice(journalIndex);
  const stepPosition = journalIndex === 0 ? openingWidth : 0;
  // A negative total hangs below its zero line, with its label underneath.
  const isHanging = extent < 0n;
  const zero = isHanging ? 1 : labelHeight + plotHeight - 1;
  const getY = (value: bigint) =>
    zero + (isHanging ? 1 : -1) * Number((value * BigInt(plotHeight)) / extent);
  const renderLine = (name: string, [x1, x2]: readonly number[], [y1, y2]: readonly number[]) =>
    element("line", { class: name, x1: `${x1}%`, x2: `${x2}%`, y1, y2 });
  const renderLevel = (value: bigint, from: number, to: number) => [
    element("rect", {
      x: `${from}%`,
      width: `${to - from}%`,
      y: Math.min(zero, getY(value)),
      height: Math.abs(zero - getY(value)),
      "fill-opacity": 0.16,
    }),
    renderLine("level", [from, to], [getY(value), getY(value)]),
  ];
  const renderLabel = (value: bigint, x: string, anchor: string) =>
    element(
      "text",
      { x, y: getY(value) + (isHanging ? 16 : -6), "text-anchor": anchor },
      formatSignedYen(value),
    );
  return element(
    "svg",
    { width: "100%", height: labelHeight + plotHeight },
    renderLine("zero", [0, 100], [zero, zero]),
    renderLevel(before, 0, stepPosition),
    renderLevel(after, stepPosition, 100),
    renderLine("level", [stepPosition, stepPosition], [getY(before), getY(after)]),
    journalIndex === 0 && before !== 0n && before !== after
      ? renderLabel(before, "0", "start")
      : undefined,
    renderLabel(after, "94%", "end"),
  );
}

/** Returns a total before the first change, and after each one. */
export function accumulate(start: bigint, changes: readonly bigint[]): readonly bigint[] {
  const totals = [start];
  for (const change of changes) totals.push((totals.at(-1) ?? start) + change);
  return totals;
}
