import type { ExactJson } from "@receipts/formats/json/exact-json.ts";
import { scaledNumber } from "@receipts/formats/tables/scaled-number.ts";
import { shapeOf, type ValueTypes, valueTypes } from "../../bosatsu/evaluate/value-types.ts";
import type { Type } from "../../bosatsu/tree/type.ts";
import { type ReadCell, tooManyDecimals } from "../../program/cells.ts";
import { sourcesFault } from "../../program/fault.ts";
import { plainName } from "../../program/plain-name.ts";
import { structOf } from "../program/plain-input.ts";
import type { Program } from "../program/program.ts";
import { entryType } from "../state/columns.ts";
import type { Layout } from "./layout.ts";

/** Where a value has amounts: it is one itself, or it is a struct and these fields are. */
export type Amounts = "itself" | ReadonlySet<string>;

/**
 * Returns the amounts that `--scale` applies to in a value of this type. Throws a `FaultError` unless that
 * is certain, because scaling the wrong number changes it by a power of ten.
 */
export function amountsIn(type: Type, types: ValueTypes, layout: Layout): Amounts {
  const { scale = 0, amountField = [] } = layout;
  if (scale === 0 || !hasNumbers(type, types)) return new Set();
  if (isInt(type, types)) return "itself";
  const struct = structOf(type, types);
  const numeric = struct?.fields.filter((field) => hasNumbers(field.type, types)) ?? [];
  const named = new Set(amountField.map(plainName));
  if (named.size === 0 && numeric.length > 1) {
    throw sourcesFault(
      `--scale: ${struct?.name} has several numeric fields: ${numeric.map(({ name }) => name).join(", ")}.`,
      "Pass --amount-field NAME for each field that is an amount.",
    );
  }
  const chosen = numeric.filter(({ name }) => named.size === 0 || named.has(plainName(name)));
  if (struct === undefined || chosen.some((field) => !isInt(field.type, types))) {
    throw sourcesFault(
      "--scale applies only to an Int or to the Int fields of a struct, but this program nests its numbers.",
      "Leave out --scale, and write amounts in minor units such as cents.",
    );
  }
  return new Set(chosen.map(({ name }) => name));
}

/** Returns the amounts in each operation's input. Throws a `FaultError` if `--amount-field` names no field. */
export function amountsByOperation(program: Program, layout: Layout): ReadonlyMap<string, Amounts> {
  const types = valueTypes(program.packages, program.evaluation);
  const inputs = [...program.handlers].map(([name, { input }]) => [name, input] as const);
  const entry = entryType(program.specification.state, types);
  const fields = [...inputs.map(([, input]) => input), ...(entry === undefined ? [] : [entry])]
    .flatMap((type) => structOf(type, types)?.fields ?? [])
    .flatMap(({ name, type }) => (isInt(type, types) ? [name] : []));
  const known = new Set(fields.map(plainName));
  const unknown = layout.amountField?.find((name) => !known.has(plainName(name)));
  if (unknown !== undefined) {
    throw sourcesFault(
      `--amount-field ${unknown}: there is no such Int field.`,
      `The Int fields are: ${[...new Set(fields)].join(", ")}.`,
    );
  }
  return new Map(inputs.map(([name, input]) => [name, amountsIn(input, types, layout)]));
}

/** Converts the amounts in a JSON value to whole units. `fault` builds the error for a JSON pointer. */
export function inUnits(
  json: ExactJson,
  { amounts, scale }: { readonly amounts: Amounts; readonly scale: number },
  fault: (pointer: string, why: string) => Error,
): ExactJson {
  return withAmounts(json, amounts, (amount, pointer) => {
    const read = jsonUnits(amount, scale);
    if (!read.ok) throw fault(pointer, read.why);
    return read.json ?? amount;
  });
}

/** Replaces each amount in a JSON value. */
export function withAmounts(
  json: ExactJson,
  amounts: Amounts,
  change: (amount: ExactJson, pointer: string) => ExactJson,
): ExactJson {
  if (amounts === "itself") return change(json, "");
  if (!(json instanceof Map) || amounts.size === 0) return json;
  return new Map(
    Array.from(json, ([name, value]) => [
      name,
      amounts.has(name) ? change(value, `/${name}`) : value,
    ]),
  );
}

/** A double keeps any decimal number of this many digits. */
const exactDigitsMax = 15;

/** Converts a JSON number, or a plain number in a string, to whole units. Leaves other values to the caller. */
export function jsonUnits(json: ExactJson | undefined, scale: number): ReadCell {
  if (typeof json === "bigint") return { ok: true, json: String(json * 10n ** BigInt(scale)) };
  if (typeof json !== "number" && typeof json !== "string") return { ok: true, json };
  const text = String(json);
  if (typeof json === "number" && Number(json.toPrecision(exactDigitsMax)) !== json) {
    return { ok: false, why: `${text} may have lost digits; write the amount as a string` };
  }
  const isPlain = typeof json === "number" || /^-?\d+(?:\.\d+)?$/.test(text);
  const read = isPlain ? scaledNumber(text, { scale, point: "." }) : undefined;
  if (read?.ok === true) return { ok: true, json: String(read.units) };
  return read?.code === "decimals"
    ? { ok: false, why: tooManyDecimals(text, read.plain, scale || undefined) }
    : { ok: false, why: 'expected a number such as 12.5 or "12.50"' };
}

function isInt(type: Type, types: ValueTypes): boolean {
  const shape = shapeOf(type, types);
  return shape.tag === "Option" ? isInt(shape.item, types) : shape.tag === "Int";
}

/** Returns whether a value of the type may contain an Int. Compound types are assumed to. */
function hasNumbers(type: Type, types: ValueTypes): boolean {
  const shape = shapeOf(type, types);
  if (shape.tag === "Option" || shape.tag === "List") return hasNumbers(shape.item, types);
  if (shape.tag === "data") return shape.constructors.some(({ fields }) => fields.length > 0);
  if (shape.tag === "tuple") return shape.items.some((item) => hasNumbers(item, types));
  return !["String", "Bool", "Char", "Float64"].includes(shape.tag);
}
