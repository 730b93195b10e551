/**
 * Formats a Float64 so that it parses back exactly. Like Java's `Double.toString`, it uses an exponent for magnitudes
 * outside 0.001 to 10,000,000. Infinities are written as `∞` and `-∞`, and NaN is written with its bit pattern.
 */
export function floatToText(value: number): string {
  if (Number.isNaN(value)) return "NaN:0x7ff8000000000000";
  if (!Number.isFinite(value)) return value > 0 ? "∞" : "-∞";
  const sign = value < 0 || Object.is(value, -0) ? "-" : "";
  const { digits, exponent } = findShortestDigits(Math.abs(value));
  return (
    sign +
    (exponent >= -3 && exponent < 7
      ? formatPlain(digits, exponent)
      : formatScientific(digits, exponent))
  );
}

/** Decimal digits, of which the first has the weight 10^exponent. */
type Decimal = { readonly digits: string; readonly exponent: number };

/**
 * Returns the fewest digits that identify the number. Prefers two digits to one if they are closer to the exact value,
 * which happens only for the smallest subnormals.
 */
function findShortestDigits(value: number): Decimal {
  const shortest = parseDecimal(value.toExponential());
  if (shortest.digits.length > 1) return shortest;
  const twoDigits = value.toExponential(1);
  return Number(twoDigits) === value ? parseDecimal(twoDigits) : shortest;
}

function parseDecimal(exponential: string): Decimal {
  const [mantissa = "", exponent = ""] = exponential.split("e");
  return { digits: mantissa.replace(".", ""), exponent: Number(exponent) };
}

function formatPlain(digits: string, exponent: number): string {
  if (exponent < 0) return `0.${"0".repeat(-exponent - 1)}${stripTrailingZeros(digits)}`;
  const padded = digits.padEnd(exponent + 2, "0");
  return `${padded.slice(0, exponent + 1)}.${stripTrailingZeros(padded.slice(exponent + 1))}`;
}

function formatScientific(digits: string, exponent: number): string {
  return `${digits.charAt(0)}.${stripTrailingZeros(digits.slice(1))}E${exponent}`;
}

/** Strips trailing zeros, but keeps at least one digit. */
function stripTrailingZeros(digits: string): string {
  return digits.replace(/(?<=.)0+$/, "") || "0";
}

const nonFiniteByName: ReadonlyMap<string, number> = new Map([
  [".nan", Number.NaN],
  ["nan", Number.NaN],
  ...["∞", "inf", "infinity"].flatMap((name): [string, number][] => [
    [name, Number.POSITIVE_INFINITY],
    [`+${name}`, Number.POSITIVE_INFINITY],
    [`-${name}`, Number.NEGATIVE_INFINITY],
  ]),
]);

const decimal = /^[+-]?(?:[0-9]+\.?[0-9]*|\.[0-9]+)(?:[eE][+-]?[0-9]+)?$/;

/**
 * Parses the output of `floatToText`, decimal literals, and the names of infinities and NaN in upper or lower case.
 * Returns `undefined` for anything else.
 */
export function floatFromText(text: string): number | undefined {
  const plainText = text.replaceAll("_", "");
  const lower = plainText.toLowerCase();
  const nonFinite = nonFiniteByName.get(lower);
  if (nonFinite !== undefined) return nonFinite;
  // NaN payload bits are accepted, but all NaNs are treated as the same value.
  if (/^nan:0x[0-9a-f]{16}$/.test(lower)) return floatFromBits(BigInt(lower.slice("nan:".length)));
  return decimal.test(plainText) ? Number(plainText) : undefined;
}

/** Interprets the low 64 bits of `bits` as an IEEE 754 double. */
export function floatFromBits(bits: bigint): number {
  const view = new DataView(new ArrayBuffer(8));
  view.setBigUint64(0, BigInt.asUintN(64, bits));
  return view.getFloat64(0);
}

/** Returns the IEEE 754 bits of a double. Every NaN maps to the same bits. */
export function floatToBits(value: number): bigint {
  if (Number.isNaN(value)) return 0x7ff8_0000_0000_0000n;
  const view = new DataView(new ArrayBuffer(8));
  view.setFloat64(0, value);
  return view.getBigUint64(0);
}
