import { type ExactJson, readExactJson } from "@receipts/formats/json/exact-json.ts";
import { wholeDigits } from "@receipts/formats/json/whole-number.ts";
import { plainNumber } from "@receipts/formats/tables/plain-number.ts";
import { type Shape, shapeOf, type ValueTypes } from "../bosatsu/evaluate/value-types.ts";
import type { Type } from "../bosatsu/tree/type.ts";

/** The value of a table's cell, or a reason that continues "row 7, column amount: ". */
export type ReadCell =
  | { readonly ok: true; readonly json: ExactJson | undefined }
  | { readonly ok: false; readonly why: string };

/**
 * Converts a table's cell to the JSON of a value of the type. An empty cell is an omitted field, unless the
 * type is String or Option. A compound value is written as JSON in its cell.
 */
export function readCell(cell: string, type: Type, types: ValueTypes): ReadCell {
  const shape = shapeOf(type, types);
  const text = cell.trim();
  if (shape.tag === "String") return { ok: true, json: text };
  if (shape.tag === "Option") return text === "" ? is(null) : readCell(cell, shape.item, types);
  if (text === "") return is(undefined);
  switch (shape.tag) {
    case "Int":
      return readWhole(text);
    case "Bool":
      return readBool(text);
    case "Char":
      return is(text);
    case "Float64":
      return readNumber(text);
    default:
      return readJson(text, shape);
  }
}

function is(json: ExactJson | undefined): ReadCell {
  return { ok: true, json };
}

function readWhole(text: string): ReadCell {
  const plain = wholeDigits(text);
  if (plain !== undefined) return is(plain);
  const readings = ([".", ","] as const).flatMap((point) => {
    const number = plainNumber(text, point);
    return (number === undefined ? undefined : wholeDigits(number)) ?? [];
  });
  const [reading, other] = new Set(readings);
  if (reading === undefined) return { ok: false, why: `${shown(text)} is not an integer` };
  if (other === undefined) return is(reading);
  const why = `${shown(text)} is ambiguous (${reading} or ${other}); remove the thousands separator`;
  return { ok: false, why };
}

function readNumber(text: string): ReadCell {
  const number = plainNumber(text) ?? plainNumber(text, ".");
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
  return text.length > 60 ? `"${text.slice(0, 60)}…"` : `"${text}"`;
}
