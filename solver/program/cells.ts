import { type ExactJson, readExactJson } from "@receipts/formats/json/exact-json.ts";
import { wholeDigits } from "@receipts/formats/json/whole-number.ts";
import { type Point, plainNumber } from "@receipts/formats/tables/plain-number.ts";
import { type Readings, readingsOf, scaledNumber } from "@receipts/formats/tables/scaled-number.ts";
import { inMessage } from "@receipts/formats/text/message-text.ts";
import { type Shape, shapeOf, type ValueTypes } from "../bosatsu/evaluate/value-types.ts";
import type { Type } from "../bosatsu/tree/type.ts";

/** The value of a table's cell, or a reason that continues "row 7, column amount: ". */
export type ReadCell =
  | { readonly ok: true; readonly json: ExactJson | undefined }
  | { readonly ok: false; readonly why: string };

/** How the numbers of a column are written. */
export type NumberStyle = {
  /** The decimal places of one unit. Undefined if the user declared none. */
  readonly scale: number | undefined;
  /** Returns the decimal mark, if it was declared or the file's other numbers show it. */
  readonly mark: () => Point | undefined;
  /** The decimal mark that usually goes with the file's separator. */
  readonly usualMark: Point;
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
): ReadCell {
  const shape = shapeOf(type, types);
  if (shape.tag === "String") return is(cell);
  const text = cell.trim();
  if (shape.tag === "Option")
    return text === "" ? is(null) : readCell(cell, shape.item, types, style);
  if (text === "") return is(undefined);
  switch (shape.tag) {
    case "Int":
      return readUnits(text, style);
    case "Bool":
      return readBool(text);
    case "Char":
      return is(text);
    case "Float64":
      return readNumber(text, style);
    default:
      return readJson(text, shape);
  }
}

/** Returns the reason for refusing a number, `plain` in plain form, that the scale cannot represent. */
export function tooManyDecimals(text: string, plain: string, scale: number | undefined): string {
  const [, decimals = ""] = plain.split(".");
  return scale === undefined
    ? `${shown(text)} is not an integer; for decimal amounts, pass --scale ${decimals.length}`
    : `${shown(text)} ${scale === 0 ? "is not an integer" : `has more decimal places than --scale ${scale}`}`;
}

function is(json: ExactJson | undefined): ReadCell {
  return { ok: true, json };
}

function readUnits(text: string, style: NumberStyle): ReadCell {
  const { scale = 0 } = style;
  if (/^-?\d+(?:e\d+)?$/.test(text)) {
    const digits = wholeDigits(text);
    if (digits !== undefined) return is(digits === "0" ? digits : digits + "0".repeat(scale));
  }
  const readings = readingsOf(text);
  const point = readings && (style.mark() ?? likelyMark(text, readings, style));
  if (readings !== undefined && point === undefined) {
    const fix = `pass --decimal-mark . or --decimal-mark , to name the file's decimal mark`;
    return { ok: false, why: `${shown(text)} is ambiguous (${readings.join(" or ")}); ${fix}` };
  }
  const read = scaledNumber(text, { scale, point });
  if (read.ok) return is(String(read.units));
  if (read.code === "decimals") {
    return { ok: false, why: tooManyDecimals(text, read.plain, style.scale) };
  }
  const why = /^-?\d[.,]\d+E\+\d+$/i.test(text)
    ? "was rounded by a spreadsheet; format the column to show every digit"
    : `is not ${scale === 0 ? "an integer" : "a number"}`;
  return { ok: false, why: `${shown(text)} ${why}` };
}

/**
 * Settles a number such as `1,200` if the scale and the file's separator agree on it. Nobody confirms a
 * batch, so one of the two is not enough.
 */
function likelyMark(
  text: string,
  [decimal]: Readings,
  { scale, usualMark }: NumberStyle,
): Point | undefined {
  const fitsAsDecimal = scale === undefined ? !decimal.includes(".") : scale >= 3;
  const looksDecimal = text.normalize("NFKC").includes(usualMark);
  const agree = fitsAsDecimal === looksDecimal && !(scale === undefined && fitsAsDecimal);
  return agree ? usualMark : undefined;
}

function readNumber(text: string, { mark, usualMark }: NumberStyle): ReadCell {
  const number = plainNumber(text) ?? plainNumber(text, mark() ?? usualMark);
  return number === undefined
    ? { ok: false, why: `${shown(text)} is not a number` }
    : is(Number(number));
}

const truths: ReadonlyMap<string, boolean> = new Map([
  ...["true", "t", "yes", "y", "1"].map((word) => [word, true] as const),
  ...["false", "f", "no", "n", "0"].map((word) => [word, false] as const),
]);

function readBool(text: string): ReadCell {
  const truth = truths.get(text.toLowerCase());
  return truth === undefined
    ? { ok: false, why: `${shown(text)} is neither true nor false` }
    : is(truth);
}

/** Reads a bare constructor name in any letter case, or else JSON. */
function readJson(text: string, shape: Shape): ReadCell {
  if (shape.tag === "data") {
    const names = shape.constructors.map(({ name }) => name);
    const named =
      names.find((name) => name === text) ??
      names.find((name) => name.toLowerCase() === text.toLowerCase());
    if (named !== undefined) return is(named);
  }
  const read = readExactJson(text);
  return read.ok ? is(read.value) : is(text);
}

function shown(text: string): string {
  return inMessage(text.length > 60 ? `${text.slice(0, 60)}…` : text);
}
