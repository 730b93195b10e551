import type { Admission, AdmissionKey, BoundWhyTrace } from "@receipts/formats/solver/admission.ts";
import { formatUnits } from "@receipts/formats/solver/admission-messages.ts";
import { type BandFrame, estimateWidth } from "./band-frame.ts";
import { createLinearScale, findRange, type Scale } from "./scale.ts";

/** The fields of an admission result's key that the chart needs. */
export type BandKey = Pick<AdmissionKey, "key" | "initial" | "interval" | "debits" | "credits"> & {
  readonly bounds: readonly Pick<AdmissionKey["bounds"][number], "kind" | "limit">[];
};

/** The value at one end of a band. It is written beside that end, or above it if a limit's line is in the way. */
type BandEnd = {
  readonly x: number;
  readonly text: string;
  readonly anchor: "start" | "middle" | "end";
  readonly isAbove: boolean;
};

/** A segment of a band, which stands for one admitted operation that lowers or raises the balance. */
type BandSegment = {
  readonly id: string;
  readonly amount: string;
  readonly side: "debits" | "credits";
  readonly x: number;
  readonly width: number;
  readonly showsName: boolean;
};

/**
 * The overshoot of a deferred operation: how far it would have moved the balance, and the limit that it would have
 * crossed.
 */
export type BandOvershoot = {
  readonly id: string;
  /** `short` if the balance would fall below its lower limit, `over` if it would exceed its upper limit. */
  readonly kind: "short" | "over";
  readonly shortfall: string;
  readonly from: number;
  readonly to: number;
  readonly limit: number;
  readonly y: number;
  /** Where the label starts on the next line, if it does not fit beside the overshoot. */
  readonly labelBelow?: { readonly x: number; readonly y: number };
};

/** A limit's line, with its label to the left or the right. */
export type BandLimit = {
  readonly kind: "at_least" | "at_most";
  readonly limit: string;
  readonly x: number;
  readonly labelSide: "left" | "right";
  readonly labelX: number;
};

export type BandRow = {
  readonly key: BandKey;
  /** The y coordinate of the top of the row. All other y coordinates in the row are relative to it. */
  readonly y: number;
  /** The position and label of the initial balance. */
  readonly start: { readonly x: number; readonly text: string };
  readonly segments: readonly BandSegment[];
  readonly ends: readonly BandEnd[];
  readonly limits: readonly BandLimit[];
  readonly overshoots: readonly BandOvershoot[];
  /** The number of further deferrals that are not drawn, and the position of that note. */
  readonly hiddenOvershoots: { readonly count: number; readonly y: number } | undefined;
  /** The y coordinate of the first line of the list below the band. */
  readonly listY: number;
};

export type BandLayout = {
  readonly width: number;
  readonly height: number;
  readonly left: number;
  readonly right: number;
  readonly scale: Scale;
  readonly rows: readonly BandRow[];
};

export const bandTop = 22;
export const bandHeight = 20;
/** The height of a row with exactly one line of notes, so that the bands stay in place when the result changes. */
export const fixedRowHeight = 68;
/** The y coordinate of that line of notes. */
export const noteY = 54;
export const listLineHeight = 17;
const bandBottom = bandTop + bandHeight;
const overshootHeight = 18;
/** The maximum number of deferred operations drawn for one key. */
const overshootsMax = 8;
const rowGap = 16;
const nameHeight = 20;
/**
 * `startLabelHalfWidth` is half the width of the initial balance's label. `limitLabelWidths` are the approximate
 * widths of a limit's label. Both are in chart units.
 */
const startLabelHalfWidth = 16;
const limitLabelWidths = { wide: 62, compact: 40 };
/** The approximate width of a digit, and the gap between a band and the value at its end. */
export const digitWidth = 8;
const endGap = 4;

/** The fields of a batch admission result that the chart needs. */
export type BandData = Pick<Admission, "operations"> & { readonly keys: readonly BandKey[] };

/**
 * Lays out the chart. Its scale also covers `markedBalances`, which the caller draws itself, and is linear
 * in the values that `warp` returns.
 */
export function layOutEscrowBands(
  admission: BandData,
  frame: BandFrame,
  markedBalances: readonly bigint[] = [],
  warp = (balance: bigint) => balance,
): BandLayout {
  const createScale = (range: { low: bigint; high: bigint }, axis: typeof fullAxis): Scale => {
    const linear = createLinearScale(warp(range.low), warp(range.high), axis);
    return (balance) => linear(warp(balance));
  };
  const deferrals = groupDeferralsByKey(admission);
  const range = findRange([0n, ...listBalances(admission, deferrals), ...markedBalances]);
  const fullAxis = { left: frame.gutter, width: frame.width - frame.gutter };
  const rightMargin = getRightMargin(admission, createScale(range, fullAxis), frame);
  const axis = { ...fullAxis, width: fullAxis.width - rightMargin };
  const scale = createScale(range, axis);
  const rows: BandRow[] = [];
  let y = 0;
  for (const key of admission.keys) {
    const own = frame.hasOwnScales ? findKeyRange(key, deferrals) : range;
    const row = layOutRow(key, deferrals.get(key.key) ?? [], {
      y: y + (frame.hasNamesAbove ? nameHeight : 0),
      scale: createScale(own, axis),
      frame,
    });
    rows.push(row);
    y = row.y + getRowHeight(row, frame) + rowGap;
  }
  return {
    width: frame.width,
    height: y,
    left: axis.left,
    right: axis.left + axis.width,
    scale,
    rows,
  };
}

/** Returns whether the range of some key would be too small to read on a scale that all keys share. */
export function needsOwnScales(admission: BandData): boolean {
  const deferrals = groupDeferralsByKey(admission);
  const shared = findRange([0n, ...listBalances(admission, deferrals)]);
  return admission.keys.some((key) => {
    const { low, high } = findKeyRange(key, deferrals);
    return high > low && (high - low) * 5n < shared.high - shared.low;
  });
}

function findKeyRange(key: BandKey, deferrals: ReadonlyMap<string, readonly Deferral[]>) {
  const own = new Map([[key.key, deferrals.get(key.key) ?? []]]);
  return findRange([0n, ...listBalances({ keys: [key] }, own)]);
}

/** Returns the space after the axis. A small chart needs a cap's label there, to leave room for the values before it. */
function getRightMargin({ keys }: BandData, scale: Scale, frame: BandFrame): number {
  const { extraWidth = 0 } = frame;
  const hasCapAtEdge = keys
    .flatMap(({ bounds }) => bounds.filter(({ kind }) => kind === "at_most"))
    .some(({ limit }) => scale(BigInt(limit)) + limitLabelWidths.compact > frame.width);
  const hasEndAtEdge =
    frame.hasOwnScales ||
    keys.some(
      ({ interval: { high }, initial }) =>
        high !== initial && scale(BigInt(high)) + extraWidth + 4 * digitWidth > frame.width,
    );
  const endWidth = frame.extraWidth !== undefined && hasEndAtEdge ? 3 * digitWidth + endGap : 8;
  return extraWidth + (frame.compact && hasCapAtEdge ? limitLabelWidths.compact : endWidth);
}

/** A deferred operation, with the details of the bound that it would have violated. */
export type Deferral = {
  readonly id: string;
  readonly trace: Pick<BoundWhyTrace, "key" | "limit" | "headroom" | "shortfall"> & {
    readonly heldBy: Pick<BoundWhyTrace["heldBy"], "side">;
  };
};

function groupDeferralsByKey(admission: BandData): ReadonlyMap<string, readonly Deferral[]> {
  const deferrals = admission.operations.flatMap((operation) =>
    operation.verdict === "deferred"
      ? operation.why.flatMap((trace) => ("bound" in trace ? [{ id: operation.id, trace }] : []))
      : [],
  );
  return Map.groupBy(deferrals, ({ trace }) => trace.key);
}

/** Returns the balances at which a deferred operation would start and end. */
export function getExtent({ trace }: Pick<Deferral, "trace">): {
  readonly from: bigint;
  readonly to: bigint;
} {
  const limit = BigInt(trace.limit);
  const direction = trace.heldBy.side === "debits" ? 1n : -1n;
  return {
    from: limit + direction * BigInt(trace.headroom),
    to: limit - direction * BigInt(trace.shortfall),
  };
}

/** Lists the balances and limits of the keys, and the ends of the deferrals that are drawn. */
export function listBalances(
  admission: Pick<BandData, "keys">,
  deferrals: ReadonlyMap<string, readonly Deferral[]>,
): readonly bigint[] {
  const drawnDeferrals = [...deferrals.values()].flatMap((list) => list.slice(0, overshootsMax));
  const endpoints = drawnDeferrals.flatMap((deferral) => {
    const { from, to } = getExtent(deferral);
    return [from, to];
  });
  const balances = admission.keys.flatMap(({ interval, initial, bounds }) =>
    [interval.low, interval.high, initial, ...bounds.map(({ limit }) => limit)].map(BigInt),
  );
  return [...balances, ...endpoints];
}

type RowContext = { readonly y: number; readonly scale: Scale; readonly frame: BandFrame };

function layOutRow(key: BandKey, deferrals: readonly Deferral[], context: RowContext): BandRow {
  const { y, scale, frame } = context;
  const start = { x: scale(BigInt(key.initial)), text: formatUnits(key.initial, frame.decimals) };
  const drawnDeferrals = deferrals.slice(0, overshootsMax);
  const hiddenCount = deferrals.length - drawnDeferrals.length;
  const { overshoots, lineCount } = layOutOvershoots(drawnDeferrals, context);
  const lines = lineCount + (hiddenCount > 0 ? 1 : 0);
  const besideEnds = layOutEnds(key, context);
  const limits = listTightestBounds(key).map(({ kind, limit }): BandLimit => {
    const x = scale(BigInt(limit));
    const isCrowded = besideEnds.some((end) => isUnderLabel(x, end));
    // The limit's label moves away from a value that has to go above the band.
    const labelSide =
      isCrowded && kind === "at_least" ? "left" : chooseLabelSide(x, start.x, frame);
    const startHalfWidth = (start.text.length * digitWidth) / 2;
    const coversStart =
      start.x - startHalfWidth < x - 5 && start.x + startHalfWidth > x - getLimitLabelWidth(frame);
    const leftEnd = coversStart ? start.x - startHalfWidth - endGap : x - 5;
    const text = formatUnits(limit, frame.decimals);
    return { kind, limit: text, x, labelSide, labelX: labelSide === "left" ? leftEnd : x };
  });
  return {
    key,
    y,
    start,
    segments: [
      ...layOutSegments(key, "debits", context),
      ...layOutSegments(key, "credits", context),
    ],
    ends: besideEnds.flatMap((end) => {
      const limit = limits.find(({ x }) => isUnderLabel(x, end));
      return limit === undefined ? [end] : moveAboveBand(end, limit, start);
    }),
    limits,
    overshoots,
    hiddenOvershoots:
      hiddenCount > 0
        ? { count: hiddenCount, y: bandBottom + 14 + lineCount * overshootHeight }
        : undefined,
    listY: bandBottom + lines * overshootHeight + (frame.compact ? listLineHeight : 0),
  };
}

/** Returns the highest floor and the lowest cap, which imply the other bounds. */
function listTightestBounds({ bounds }: BandKey): BandKey["bounds"] {
  return [...Map.groupBy(bounds, ({ kind }) => kind)].map(([kind, ofKind]) => {
    const { low, high } = findRange(ofKind.map(({ limit }) => BigInt(limit)));
    return { kind, limit: String(kind === "at_least" ? high : low) };
  });
}

/** Gives each deferral a line below the band, and another one if its label does not fit beside it. */
function layOutOvershoots(deferrals: readonly Deferral[], { scale, frame }: RowContext) {
  let lineCount = 0;
  const takeLine = () => bandBottom + 10 + lineCount++ * overshootHeight;
  const overshoots = deferrals.map((deferral): BandOvershoot => {
    const shortfall = formatUnits(deferral.trace.shortfall, frame.decimals);
    const overshoot = { ...layOutOvershoot(deferral, scale, takeLine()), shortfall };
    const width = estimateWidth(`${deferral.id}: ${shortfall} short`);
    const room = overshoot.kind === "short" ? frame.width - overshoot.from : overshoot.from;
    if (width + 8 <= room) return overshoot;
    const x = Math.max(0, Math.min(overshoot.from, overshoot.to, frame.width - width));
    return { ...overshoot, labelBelow: { x, y: takeLine() + 2 } };
  });
  return { overshoots, lineCount };
}

/** Places the lowest and the highest balance. Omits a value that already has a label, or that has no room. */
function layOutEnds(
  { interval, initial, bounds }: BandKey,
  { scale, frame }: RowContext,
): readonly BandEnd[] {
  const format = (units: string) => formatUnits(units, frame.decimals);
  const labelled = [initial, ...bounds.map(({ limit }) => limit)].map(format);
  const ends: readonly BandEnd[] = [
    {
      text: format(interval.low),
      x: scale(BigInt(interval.low)) - endGap,
      anchor: "end",
      isAbove: false,
    },
    {
      text: format(interval.high),
      x: scale(BigInt(interval.high)) + endGap,
      anchor: "start",
      isAbove: false,
    },
  ];
  return ends.filter(({ text, x, anchor }) => {
    const room = anchor === "end" ? x - frame.gutter / 2 : frame.width - x;
    return !labelled.includes(text) && text.length * digitWidth <= room;
  });
}

function isUnderLabel(x: number, end: BandEnd): boolean {
  const width = end.text.length * digitWidth;
  const left = end.anchor === "end" ? end.x - width : end.x;
  return Math.abs(x - (left + width / 2)) < width / 2 + endGap;
}

/** Places a value above its end of the band, between the labels of the limit and the initial balance, if it fits. */
function moveAboveBand(
  end: BandEnd,
  limit: BandLimit,
  start: BandRow["start"],
): readonly BandEnd[] {
  const isLow = end.anchor === "end";
  if (limit.labelSide !== (isLow ? "left" : "right")) return [];
  const halfWidth = (end.text.length * digitWidth) / 2;
  const startDistance = (start.text.length * digitWidth) / 2 + 2 * endGap + halfWidth;
  const limitDistance = endGap + halfWidth;
  const [min, max] = isLow
    ? [limit.x + limitDistance, start.x - startDistance]
    : [start.x + startDistance, limit.x - limitDistance];
  if (min > max) return [];
  const x = Math.min(Math.max(end.x + (isLow ? endGap : -endGap), min), max);
  return [{ text: end.text, x, anchor: "middle", isAbove: true }];
}

export function layOutOvershoot(deferral: Deferral, scale: Scale, y: number): BandOvershoot {
  const { from, to } = getExtent(deferral);
  return {
    id: deferral.id,
    kind: deferral.trace.heldBy.side === "debits" ? "short" : "over",
    shortfall: deferral.trace.shortfall,
    from: scale(from),
    to: scale(to),
    limit: scale(BigInt(deferral.trace.limit)),
    y,
  };
}

/** Chooses the side of a limit on which its label avoids both the chart's edge and the initial balance's label. */
function chooseLabelSide(x: number, start: number, frame: BandFrame): "left" | "right" {
  const width = getLimitLabelWidth(frame);
  const halfWidth = startLabelHalfWidth + (frame.extraWidth ?? 0) / 2;
  const leavesFrame = x + width > frame.width;
  const overlapsStartLabel = start + halfWidth > x && start - halfWidth < x + width;
  return leavesFrame || overlapsStartLabel ? "left" : "right";
}

function getLimitLabelWidth({ compact, extraWidth = 0 }: BandFrame): number {
  return extraWidth + (compact ? limitLabelWidths.compact : limitLabelWidths.wide);
}

/**
 * Lays out a band's segments in arrival order. Debits extend to the left of the initial balance, and credits to the
 * right.
 */
function layOutSegments(
  key: BandKey,
  side: "debits" | "credits",
  { scale, frame }: RowContext,
): readonly BandSegment[] {
  const direction = side === "debits" ? -1n : 1n;
  let balance = BigInt(key.initial);
  return key[side].map(({ id, amount }) => {
    const from = scale(balance);
    balance += direction * BigInt(amount);
    const to = scale(balance);
    const width = Math.round(Math.abs(to - from) * 100) / 100;
    const showsName = width >= Math.max(frame.nameWidth, estimateWidth(id));
    return { id, amount, side, x: Math.min(from, to), width, showsName };
  });
}

function getRowHeight(row: BandRow, frame: BandFrame): number {
  if (!frame.compact) return row.listY + 4;
  const lines = (row.key.debits.length > 0 ? 1 : 0) + (row.key.credits.length > 0 ? 1 : 0);
  return row.listY + Math.max(0, lines - 1) * listLineHeight + 4;
}
