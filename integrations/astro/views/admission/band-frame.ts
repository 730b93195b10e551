/**
 * The dimensions of an escrow chart, in the units of its SVG view box. The chart has one horizontal band for each key
 * (account), which spans the balances that the key can reach in any order of the admitted operations.
 */
export type BandFrame = {
  readonly width: number;
  /** The space at the left for the key's name. */
  readonly gutter: number;
  /** The minimum width that a band segment needs to show its name. */
  readonly nameWidth: number;
  /**
   * Whether the chart is small. If so, limits are written as symbols, and a band's segments are listed below it,
   * because their names and amounts would not fit inside.
   */
  readonly compact: boolean;
  /** The decimal places of the amounts, which a result counts in whole units. */
  readonly decimals?: number | undefined;
  /** The width by which the longest amount exceeds three digits. */
  readonly extraWidth?: number;
  /** Whether each key's name has a line above its band, because one does not fit into the gutter. */
  readonly hasNamesAbove?: boolean;
  /** Whether each key has a scale of its own. */
  readonly hasOwnScales?: boolean;
};

export const wideFrame: BandFrame = { width: 880, gutter: 44, nameWidth: 30, compact: false };
/** The size of a chart that shares its width with a list of the operations. */
export const columnFrame: BandFrame = { width: 520, gutter: 26, nameWidth: 24, compact: false };
export const narrowFrame: BandFrame = { width: 340, gutter: 26, nameWidth: 26, compact: true };

/** Estimates the width of a label. Characters outside the Latin scripts are taken as twice as wide. */
export function estimateWidth(text: string, characterWidth = 7): number {
  return (text.length + (text.match(/[^\0-\u10ff]/g)?.length ?? 0)) * characterWidth;
}
