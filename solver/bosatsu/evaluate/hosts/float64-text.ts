/**
 * Formats a Float64 so that it reads back exactly. Like Java's `Double.toString`, uses an exponent
 * outside 0.001 .. 10,000,000. Writes `∞`, `-∞`, and NaN as its bits.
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
 * Returns the fewest digits that identify the number. Prefers two digits to one where they are closer,
 * which happens only for the smallest subnormals.
 */
function findShortestDigits(value: number): Decimal {
  const fewest = parseDecimal(value.toExponential());
  if (fewest.digits.length > 1) return fewest;
  const two = value.toExponential(1);
  return Number(two) === value ? parseDecimal(two) : fewest;
}

function parseDecimal(written: string): Decimal {
  const [mantissa = "", exponent = ""] = written.split("e");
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

const special: ReadonlyMap<string, number> = new Map([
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
 * Reads what `floatToText` writes, decimal numbers as in source text, and the names of what is not
 * finite in either case. `undefined` for anything else.
 */
export function floatFromText(text: string): number | undefined {
  const plainText = text.replaceAll("_", "");
  const lower = plainText.toLowerCase();
  const named = special.get(lower);
  if (named !== undefined) return named;
  // A NaN is a NaN here, whatever its bits.
  if (/^nan:0x[0-9a-f]{16}$/.test(lower)) return floatFromBits(BigInt(lower.slice("nan:".length)));
  return decimal.test(plainText) ? Number(plainText) : undefined;
}

/** Returns the number whose 64 bits, in IEEE 754, are the low ones of `bits`. */
export function floatFromBits(bits: bigint): number {
  const view = new DataView(new ArrayBuffer(8));
  view.setBigUint64(0, BigInt.asUintN(64, bits));
  return view.getFloat64(0);
}

/** Returns the 64 bits of a number in IEEE 754. Every NaN has the same ones. */
export function floatBits(value: number): bigint {
  if (Number.isNaN(value)) return 0x7ff8_0000_0000_0000n;
  const view = new DataView(new ArrayBuffer(8));
  view.setFloat64(0, value);
  return view.getBigUint64(0);
}
