/** The language lets each engine approximate these functions, and engines differ in the last bit. */
// biome-ignore format: one group per line
const approximated = [
  "sin", "cos", "tan", "asin", "acos", "atan", "atan2",
  "sinh", "cosh", "tanh", "asinh", "acosh", "atanh",
  "exp", "expm1", "log", "log1p", "log2", "log10", "pow", "cbrt", "hypot",
] as const;

const float = new Float64Array(1);
const bits = new BigInt64Array(float.buffer);

/** Moves each inexact result to an adjacent number, as another engine might. The opposite `step` selects the other neighbour. */
export function perturbMath(step: 1n | -1n): void {
  for (const name of approximated) {
    const compute: (...values: number[]) => number = Math[name];
    Math[name] = (...values: number[]) => {
      const result = compute(...values);
      return name === "pow" && isExactPower(values, result) ? result : perturb(result, step);
    };
  }
}

function perturb(result: number, step: bigint): number {
  float[0] = result;
  const pattern = bits[0] ?? 0n;
  // An approximation almost never ends in 24 zero bits. Small integers, powers of two, infinity and NaN do.
  if ((pattern & 0xffffffn) === 0n) return result;
  // The direction depends on the value: equal calls stay equal, and errors do not all cancel in a quotient.
  bits[0] = pattern + (pattern & 2n ? step : -step);
  return float[0];
}

function isExactPower([base = NaN, exponent = NaN]: readonly number[], result: number): boolean {
  // Engines compute these without an approximation.
  if (exponent === 1 || exponent === 2) return true;
  const isWhole = [base, exponent, result].every(Number.isInteger) && exponent >= 0;
  return isWhole && BigInt(base) ** BigInt(exponent) === BigInt(result);
}
