import { formatUnits } from "@receipts/formats/solver/admission-messages.ts";
import type { BandFrame } from "./band-frame.ts";
import { type BandRow, bandHeight, bandTop } from "./band-layout.ts";

/** The label of a limit, of a band's end or of the initial balance. `lineX` is the position of the value. */
export type ValueLabel = {
  readonly name: "soft" | "end" | "value";
  readonly text: string;
  readonly lineX: number;
  readonly x: number;
  readonly y: number;
  readonly anchor: "start" | "middle" | "end";
  /** The width to which the text is condensed, if the chart is too narrow for it. */
  readonly width?: number | undefined;
};

/** The space that spread labels take above and below a band. */
export const spreadHeight = { above: 12, below: 24 };

const spreadGap = 10;
/** The largest distance at which a limit's label still reads as that of its line. */
const limitDistanceMax = 30;

/** Lists the ends of a band that the label of the initial balance or of a limit does not already state. */
export function listEndLabels(
  { key, start, segments, limits }: BandRow,
  { decimals }: BandFrame,
): readonly ValueLabel[] {
  const stated = [start.text, ...limits.map(({ limit }) => limit)];
  const low = segments.reduce((least, { x }) => Math.min(least, x), start.x);
  const high = segments.reduce((most, { x, width }) => Math.max(most, x + width), start.x);
  const toLabel = (units: string, x: number): ValueLabel => {
    const y = bandTop + bandHeight + spreadHeight.below - 2;
    return { name: "end", text: formatUnits(units, decimals), lineX: x, x, y, anchor: "middle" };
  };
  return [toLabel(key.interval.low, low), toLabel(key.interval.high, high)].filter(
    ({ text }) => !stated.includes(text),
  );
}

/** Returns whether labels, listed from the lowest value, are in that order, in the chart, apart, and at their lines. */
export function areLabelsLegible(labels: readonly ValueLabel[], frame: BandFrame): boolean {
  return labels.every((label, index) => {
    const { left, right } = getSpan(label);
    const isBesideBand = label.y > bandTop;
    const leftMin = isBesideBand && !frame.hasNamesAbove ? frame.gutter - 4 : 0;
    const distance = Math.max(left - label.lineX, label.lineX - right);
    const conflicts = (other: ValueLabel, otherIndex: number) => {
      if (other === label || other.y !== label.y) return false;
      const span = getSpan(other);
      const isOverlapping = span.left < right + 2 && left < span.right + 2;
      return isOverlapping || (index < otherIndex && left > span.left);
    };
    const coversOtherLine = labels.some(
      ({ name, lineX }) => name !== "end" && lineX !== label.lineX && left < lineX && lineX < right,
    );
    return (
      left >= leftMin &&
      right <= frame.width &&
      !labels.some(conflicts) &&
      (label.name !== "soft" || (distance <= limitDistanceMax && !coversOtherLine))
    );
  });
}

/** Places labels side by side in the order of their values, each as near to its value as the others allow. */
export function spreadLabels(
  labels: readonly ValueLabel[],
  chartWidth: number,
): readonly ValueLabel[] {
  const total = labels.reduce((sum, label) => sum + measure(label), 0);
  const share = Math.min(1, (chartWidth - (labels.length - 1) * spreadGap) / total);
  const boxes = labels
    .toSorted((a, b) => a.lineX - b.lineX)
    .map((label) => ({ label, width: measure(label) * share, left: 0 }));
  let edge = 0;
  for (const [index, box] of boxes.entries()) {
    const next = boxes[index + 1];
    // A label gives way to the next one, so that a group stays centred on its lines.
    const room = next === undefined ? chartWidth : next.label.lineX - box.label.lineX;
    const overlap = Math.max(0, (box.width + (next?.width ?? 0)) / 2 + spreadGap - room);
    const shift = index + 2 < boxes.length ? overlap : overlap / 2;
    box.left = Math.max(edge, box.label.lineX - box.width / 2 - shift);
    edge = box.left + box.width + spreadGap;
  }
  edge = chartWidth;
  for (const box of boxes.toReversed()) {
    box.left = Math.min(box.left, edge - box.width);
    edge = box.left - spreadGap;
  }
  const round = (length: number) => Math.round(length * 100) / 100;
  return boxes.map(({ label, left, width }) => ({
    ...label,
    x: round(left + width / 2),
    anchor: "middle",
    width: share < 1 ? round(width) : undefined,
  }));
}

function getSpan(label: ValueLabel): { readonly left: number; readonly right: number } {
  const width = measure(label);
  const left = label.x - { start: 0, middle: width / 2, end: width }[label.anchor];
  return { left, right: left + width };
}

/** Estimates a label's width in DejaVu Sans, which is among the widest system fonts. */
function measure({ name, text }: ValueLabel): number {
  const getWidth = (character: string) => {
    if (/[-. flr]/.test(character)) return 4.7;
    if (character <= "z") return 8.3;
    return character > "\u2fff" ? 13 : 11;
  };
  const width = [...text].reduce((sum, character) => sum + getWidth(character), 0);
  return name === "value" ? width * 1.1 : width;
}
