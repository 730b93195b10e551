import { type ExactJson, readExactJson } from "@receipts/formats/json/exact-json.ts";
import { toIntegerDigits } from "@receipts/formats/json/integer-digits.ts";
import { type Result, success } from "@receipts/formats/result.ts";
import { type DecimalMark, normalizeNumber } from "@receipts/formats/tables/normalize-number.ts";
import {
  getAmbiguousReadings,
  type NumberReadings,
  parseScaledNumber,
} from "@receipts/formats/tables/scaled-number.ts";
import { quoteInput } from "@receipts/formats/text/quote-input.ts";
import { getTypeShape, type TypeShape, type ValueTypes } from "../bosatsu/evaluate/value-types.ts";
import type { Type } from "../bosatsu/tree/type.ts";

/** The value of a table cell, or a failure reason that follows a prefix such as "row 7, column amount: ". */
export type CellResult = Result<ExactJson | undefined, string>;

/** How the numbers of a column are written. */
export type NumberStyle = {
  /** The decimal places of one unit. Undefined if the user declared none. */
  readonly scale: number | undefined;
  /** Returns the decimal mark, if it was declared or the file's other numbers show it. */
  readonly mark: () => DecimalMark | undefined;
  /** The decimal mark that usually goes with the file's separator. */
  readonly usualMark: DecimalMark;
};

/**
 * Converts a table's cell to the JSON of a value of the type. An empty cell is an omitted field, unless the
 * type is String or Option. A compound value is written as JSON in its cell.
 */
export function readCell(
  cell: string,
  type: Type,
  types: ValueTypes,
  style: NumberStyle,
): CellResult {
  const shape = getTypeShape(type, types);
  if (shape.tag === "String") return success(cell);
  const text = cell.trim();
  if (shape.tag === "Option")
    return text === "" ? success(null) : readCell(cell, shape.item, types, style);
  if (text === "") return success(undefined);
  switch (shape.tag) {
    case "Int":
      return readUnits(text, style);
    case "Bool":
      return readBool(text);
    case "Char":
      return success(text);
    case "Float64":
      return readNumber(text, style);
    default:
      return readJson(text, shape);
  }
}

/** Returns the reason for rejecting a number that the scale cannot represent. `plain` is its normalized form. */
export function formatTooManyDecimals(
  text: string,
  normalized: string,
  scale: number | undefined,
): string {
  const [, decimals = ""] = normalized.split(".");
  return scale === undefined
    ? `${quoteTruncated(text)} is not an integer; for decimal amounts, pass --scale ${decimals.length}`
    : `${quoteTruncated(text)} ${scale === 0 ? "is not an integer" : `has more decimal places than --scale ${scale}`}`;
}

function readUnits(text: string, style: NumberStyle): CellResult {
  const { scale = 0 } = style;
  if (/^-?\d+(?:e\d+)?$/.test(text)) {
    const digits = toIntegerDigits(text);
    if (digits !== undefined) return success(digits === "0" ? digits : digits + "0".repeat(scale));
  }
  const readings = getAmbiguousReadings(text);
  const decimalMark = readings && (style.mark() ?? guessDecimalMark(text, readings, style));
  if (readings !== undefined && decimalMark === undefined) {
    const fix = `pass --decimal-mark . or --decimal-mark , to name the file's decimal mark`;
    return {
      ok: false,
      error: `${quoteTruncated(text)} is ambiguous (${readings.join(" or ")}); ${fix}`,
    };
  }
  const parsed = parseScaledNumber(text, { scale, point: decimalMark });
  if (parsed.ok) return success(String(parsed.value));
  if (parsed.error.code === "decimals") {
    return { ok: false, error: formatTooManyDecimals(text, parsed.error.plain, style.scale) };
  }
  const reason = /^-?\d[.,]\d+E\+\d+$/i.test(text)
    ? "was rounded by a spreadsheet; format the column to show every digit"
    : `is not ${scale === 0 ? "an integer" : "a number"}`;
  return { ok: false, error: `${quoteTruncated(text)} ${reason}` };
}

/**
 * Resolves an ambiguous number such as `1,200` if the scale and the file's separator agree on its meaning. Either clue
 * alone is not enough, because a batch is applied without the user confirming the guess.
 */
function guessDecimalMark(
  text: string,
  [decimal]: NumberReadings,
  { scale, usualMark }: NumberStyle,
): DecimalMark | undefined {
  const fitsAsDecimal = scale === undefined ? !decimal.includes(".") : scale >= 3;
  const looksDecimal = text.normalize("NFKC").includes(usualMark);
  const cluesAgree = fitsAsDecimal === looksDecimal && !(scale === undefined && fitsAsDecimal);
  return cluesAgree ? usualMark : undefined;
}

function readNumber(text: string, { mark, usualMark }: NumberStyle): CellResult {
  const number = normalizeNumber(text) ?? normalizeNumber(text, mark() ?? usualMark);
  return number === undefined
    ? { ok: false, error: `${quoteTruncated(text)} is not a number` }
    : success(Number(number));
}

const booleanSpellings: ReadonlyMap<string, boolean> = new Map([
  ...["true", "t", "yes", "y", "1"].map((word) => [word, true] as const),
  ...["false", "f", "no", "n", "0"].map((word) => [word, false] as const),
]);

function readBool(text: string): CellResult {
  const value = booleanSpellings.get(text.toLowerCase());
  return value === undefined
    ? { ok: false, error: `${quoteTruncated(text)} is neither true nor false` }
    : success(value);
}

/** Reads a bare constructor name in any letter case, or else JSON. */
function readJson(text: string, shape: TypeShape): CellResult {
  if (shape.tag === "data") {
    const names = shape.constructors.map(({ name }) => name);
    const constructorName =
      names.find((name) => name === text) ??
      names.find((name) => name.toLowerCase() === text.toLowerCase());
    if (constructorName !== undefined) return success(constructorName);
  }
  const parsed = readExactJson(text);
  return parsed.ok ? success(parsed.value) : success(text);
}

function quoteTruncated(text: string): string {
  return quoteInput(text.length > 60 ? `${text.slice(0, 60)}…` : text);
}
