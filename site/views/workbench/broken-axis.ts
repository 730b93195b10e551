import { findRange } from "@receipts/astro/views/admission/scale.ts";

type Range = { readonly low: bigint; readonly high: bigint };

/** An axis from which long empty stretches are cut. */
export type BrokenAxis = {
  readonly gaps: readonly Range[];
  /** Returns a balance's position after the cuts, in the same units. */
  readonly warp: (balance: bigint) => bigint;
};

/** Shortens each gap between the ranges that is over twice as long as the rest, so that a distant cap does not shrink every band. */
export function breakAxis(ranges: readonly Range[]): BrokenAxis {
  const longestFirst = listGaps(ranges).toSorted((a, b) => Number(measure(b) - measure(a)));
  let rest = measure(findRange(ranges.flatMap(({ low, high }) => [low, high])));
  let gaps: readonly Range[] = [];
  let length = 1n;
  for (const [index, gap] of longestFirst.entries()) {
    rest -= measure(gap);
    if (rest === 0n || measure(gap) <= 2n * rest) continue;
    gaps = longestFirst.slice(0, index + 1);
    length = rest / 4n + 1n;
  }
  const measureCut = (gap: Range, balance: bigint) => {
    if (balance <= gap.low) return 0n;
    const passed = (balance < gap.high ? balance : gap.high) - gap.low;
    return passed - (passed * length) / measure(gap);
  };
  return {
    gaps,
    warp: (balance) => gaps.reduce((at, gap) => at - measureCut(gap, balance), balance),
  };
}

function listGaps(ranges: readonly Range[]): readonly Range[] {
  const [first, ...others] = ranges.toSorted((a, b) => Number(a.low - b.low));
  let covered = first?.high ?? 0n;
  return others.flatMap(({ low, high }) => {
    const gap = { low: covered, high: low };
    if (high > covered) covered = high;
    return gap.high > gap.low ? [gap] : [];
  });
}

function measure({ low, high }: Range): bigint {
  return high - low;
}
