/** Maps an integer of any size to a coordinate. */
export type Scale = (value: bigint) => number;

const precision = 100_000n;

/**
 * Creates a linear scale that maps the range from `low` to `high` onto an axis. Only a value's fraction of the range
 * is converted to floating point, never the value itself, so equal inputs give identical charts everywhere.
 */
export function createLinearScale(
  low: bigint,
  high: bigint,
  axis: { readonly left: number; readonly width: number },
): Scale {
  const span = high > low ? high - low : 1n;
  return (value) => {
    const fraction = Number(((value - low) * precision) / span) / Number(precision);
    return Math.round((axis.left + fraction * axis.width) * 100) / 100;
  };
}

/** Returns the smallest and the largest amount. Throws if the list is empty. */
export function findRange(values: readonly bigint[]): {
  readonly low: bigint;
  readonly high: bigint;
} {
  const [first, ...rest] = values;
  if (first === undefined) throw new RangeError("no amounts to draw");
  let low = first;
  let high = first;
  for (const value of rest) {
    if (value < low) low = value;
    if (value > high) high = value;
  }
  return { low, high };
}
