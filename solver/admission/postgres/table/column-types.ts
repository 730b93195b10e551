import { formatScaledNumber } from "@receipts/formats/tables/scaled-number.ts";
import { fromBigInt, type Int } from "../../../bosatsu/evaluate/int.ts";
import type { CatalogColumn } from "./catalog.ts";
import { normalizeTemporalKey, temporalTypes } from "./temporal-keys.ts";

const integerBits: Readonly<Record<string, number>> = { int2: 16, int4: 32, int8: 64 };

/** `varchar`, `char` and `numeric` add the size of their length header to the type modifier. */
const headerSize = 4;

/**
 * Returns a predicate for whether the column can store a key and return the same bytes, or undefined if the column's
 * type is not supported. PostgreSQL would treat `007` as the integer 7 and `a ` as the `char(2)` value `a`, which
 * would give one row two keys with separate headroom.
 */
export function createKeyValidator({
  type,
  modifier,
  isEnum,
}: CatalogColumn): ((key: string) => boolean) | undefined {
  const fits = (key: string): boolean =>
    !key.includes("\0") && (modifier < 0 || [...key].length <= modifier - headerSize);
  if (isEnum || type === "text" || type === "varchar" || type === "citext") return fits;
  if (type === "bpchar") return (key) => fits(key) && !key.endsWith(" ");
  if (type === "uuid") return (key) => /^[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}$/.test(key);
  if (temporalTypes.has(type))
    return (key) => normalizeTemporalKey(key, { type, modifier }) === key;
  const bits = integerBits[type];
  if (bits === undefined) return undefined;
  return (key) =>
    /^(?:0|-?[1-9]\d{0,18})$/.test(key) && BigInt.asIntN(bits, BigInt(key)) === BigInt(key);
}

/** Returns whether different keys can compare as equal in the column. */
export function canConflateKeys({ type, isDeterministic }: CatalogColumn): boolean {
  return type === "citext" || !isDeterministic;
}

/** Returns the decimal places that a column stores, `any` for plain `numeric`, or undefined for an inexact type. */
export function getDecimalPlaces({ type, modifier }: CatalogColumn): number | "any" | undefined {
  if (integerBits[type] !== undefined) return 0;
  if (type !== "numeric") return undefined;
  // The scale is a signed number in the low 11 bits.
  return modifier < 0 ? "any" : (((modifier - headerSize) & 0x7ff) ^ 1024) - 1024;
}

/**
 * Converts PostgreSQL's text for a number to minor units at the given scale. Returns undefined unless the conversion
 * is exact.
 */
export function parseUnits(text: string, scale: number): Int | undefined {
  if (scale === 0 && text.length < 16) {
    const integerPart = Number(text);
    if (Number.isInteger(integerPart)) return integerPart;
  }
  const [, integerPart, fraction = ""] = /^(-?\d+)(?:\.(\d+))?$/.exec(text) ?? [];
  if (integerPart === undefined || /[1-9]/.test(fraction.slice(scale))) return undefined;
  return fromBigInt(BigInt(integerPart + fraction.slice(0, scale).padEnd(scale, "0")));
}

/** Converts minor units at the given scale to PostgreSQL's text for the number. */
export function formatUnits(units: Int, scale: number): string {
  return scale === 0 ? String(units) : formatScaledNumber(BigInt(units), { scale });
}

/** Parses rows of a key and a balance. Leaves out an unusable balance, which only a decision on its row reports. */
export function parseUsableBalances(
  rows: readonly (readonly (string | null)[])[],
  scale: number,
): Map<string, Int> {
  const balances = new Map<string, Int>();
  for (const [key, text] of rows) {
    const balance = parseUnits(text ?? "NULL", scale);
    if (balance !== undefined) balances.set(key ?? "", balance);
  }
  return balances;
}
