import type { ExactJson } from "@receipts/formats/json/exact-json.ts";
import { parseScaledNumber } from "@receipts/formats/tables/scaled-number.ts";
import {
  createValueTypes,
  getTypeShape,
  type ValueTypes,
} from "../../bosatsu/evaluate/value-types.ts";
import type { Type } from "../../bosatsu/tree/type.ts";
import { createInputError } from "../../program/input-error.ts";
import { normalizeName } from "../../program/normalize-name.ts";
import { type CellResult, formatTooManyDecimals } from "../../program/table-cells.ts";
import { getStruct } from "../program/flat-input.ts";
import type { AdmissionProgram } from "../program/program.ts";
import type { RuleOperation } from "../rules/rules.ts";
import { getEntryType } from "../state/columns.ts";
import type { FileLayout } from "./layout.ts";

/**
 * Which parts of a value are monetary amounts: the whole value (`"itself"`), or the named fields of a struct. A name
 * such as `items.price` stands for a field of each item in a list.
 */
export type AmountFields = "itself" | ReadonlySet<string>;

/**
 * Returns the parts of a value of this type that `--scale` applies to. Throws an `InputError` if they are ambiguous,
 * because scaling the wrong number changes it by a power of ten.
 */
export function findAmountFields(type: Type, types: ValueTypes, layout: FileLayout): AmountFields {
  const { scale = 0, amountField = [] } = layout;
  if (scale === 0 || !hasNumbers(type, types)) return new Set();
  if (isInt(type, types)) return "itself";
  const struct = getStruct(type, types);
  const numericFields = struct?.fields.filter((field) => hasNumbers(field.type, types)) ?? [];
  const requestedNames = new Set(amountField.map(normalizeName));
  if (requestedNames.size === 0 && numericFields.length > 1) {
    throw createInputError(
      `--scale: ${struct?.name} has several numeric fields: ${numericFields.map(({ name }) => name).join(", ")}.`,
      "Pass --amount-field NAME for each field that is an amount.",
    );
  }
  const amountFields = numericFields.filter(
    ({ name }) => requestedNames.size === 0 || requestedNames.has(normalizeName(name)),
  );
  if (struct === undefined || amountFields.some((field) => !isInt(field.type, types))) {
    throw createInputError(
      "--scale applies only to an Int or to the Int fields of a struct, but this program nests its numbers.",
      "Leave out --scale, and write amounts in minor units such as cents.",
    );
  }
  return new Set(amountFields.map(({ name }) => name));
}

/**
 * Returns the amount fields of each operation's input. Throws an `InputError` if `--amount-field` names a field that
 * does not exist.
 */
export function findAmountFieldsByOperation(
  program: AdmissionProgram,
  layout: FileLayout,
): ReadonlyMap<string, AmountFields> {
  const types = createValueTypes(program.packages, program.evaluation);
  const inputs = [...program.handlers].map(([name, { input }]) => [name, input] as const);
  const entry = getEntryType(program.specification.state, types);
  const fields = [...inputs.map(([, input]) => input), ...(entry === undefined ? [] : [entry])]
    .flatMap((type) => getStruct(type, types)?.fields ?? [])
    .flatMap(({ name, type }) => (isInt(type, types) ? [name] : []));
  const knownNames = new Set(fields.map(normalizeName));
  const unknownField = layout.amountField?.find((name) => !knownNames.has(normalizeName(name)));
  if (unknownField !== undefined) {
    throw createInputError(
      `--amount-field ${unknownField}: there is no such Int field.`,
      `The Int fields are: ${[...new Set(fields)].join(", ")}.`,
    );
  }
  return new Map(
    inputs.map(([name, input]) => {
      const operation = program.rules?.operations.get(name);
      const isFromRules = operation !== undefined && (layout.scale ?? 0) > 0;
      return [
        name,
        isFromRules
          ? listRuleAmounts(name, operation, layout)
          : findAmountFields(input, types, layout),
      ];
    }),
  );
}

/** Returns the amounts of an operation in JSON rules. They all change the same balances, so they have one scale. */
function listRuleAmounts(
  name: string,
  { movements }: RuleOperation,
  { amountField = [] }: FileLayout,
): AmountFields {
  const paths = new Set(
    movements.flatMap(({ amount }) => (typeof amount === "bigint" ? [] : amount.path)),
  );
  if (amountField.length === 0) return paths;
  const [first = "", second] = paths;
  if (second !== undefined || first.includes(".")) {
    throw createInputError(
      `--amount-field: the rules already name the amounts of ${name}.`,
      "Leave out --amount-field; --scale then applies to all of them.",
    );
  }
  return amountField.map(normalizeName).includes(normalizeName(first)) ? paths : new Set();
}

/**
 * Returns a function that converts the amounts within an input's lists to minor units. A table has a list as JSON in
 * one cell, and scales its other amounts as it reads their cells.
 */
export function createListScaler(program: AdmissionProgram, layout: FileLayout) {
  const { scale = 0 } = layout;
  const amountsByOperation = new Map<string, AmountFields>();
  for (const [name, fields] of findAmountFieldsByOperation(program, layout)) {
    const inLists = fields === "itself" ? [] : [...fields].filter((path) => path.includes("."));
    if (inLists.length > 0) amountsByOperation.set(name, new Set(inLists));
  }
  return (
    operation: string,
    input: ExactJson,
    createError: (pointer: string, reason: string) => Error,
  ): ExactJson => {
    const amounts = amountsByOperation.get(operation);
    return amounts === undefined ? input : toMinorUnits(input, { amounts, scale }, createError);
  };
}

/** Converts the amounts in a JSON value to minor units. `createError` builds the error for a JSON pointer. */
export function toMinorUnits(
  json: ExactJson,
  { amounts, scale }: { readonly amounts: AmountFields; readonly scale: number },
  createError: (pointer: string, reason: string) => Error,
): ExactJson {
  return mapAmounts(json, amounts, (amount, pointer) => {
    const parsed = parseJsonAmount(amount, scale);
    if (!parsed.ok) throw createError(pointer, parsed.error);
    return parsed.value ?? amount;
  });
}

/** Replaces each amount in a JSON value. */
export function mapAmounts(
  json: ExactJson,
  amounts: AmountFields,
  transform: (amount: ExactJson, pointer: string) => ExactJson,
): ExactJson {
  if (amounts === "itself") return transform(json, "");
  if (!(json instanceof Map) || amounts.size === 0) return json;
  return new Map(
    Array.from(json, ([name, value]): [string, ExactJson] => {
      if (amounts.has(name)) return [name, transform(value, `/${name}`)];
      if (!Array.isArray(value)) return [name, value];
      const prefix = `${name}.`;
      const itemAmounts = new Set(
        [...amounts].flatMap((path) => (path.startsWith(prefix) ? path.slice(prefix.length) : [])),
      );
      const items = value.map((item, index) =>
        mapAmounts(item, itemAmounts, (amount, pointer) =>
          transform(amount, `/${name}/${index}${pointer}`),
        ),
      );
      return [name, items];
    }),
  );
}

/** A double preserves any decimal number of up to this many digits. */
const exactDigitsMax = 15;

/**
 * Converts a JSON number, or a string that contains a plain decimal number, to minor units. A value that is neither a
 * number nor a string is returned unchanged.
 */
export function parseJsonAmount(json: ExactJson | undefined, scale: number): CellResult {
  if (typeof json === "bigint") return { ok: true, value: String(json * 10n ** BigInt(scale)) };
  if (typeof json !== "number" && typeof json !== "string") return { ok: true, value: json };
  const text = String(json);
  if (typeof json === "number" && Number(json.toPrecision(exactDigitsMax)) !== json) {
    return { ok: false, error: `${text} may have lost digits; write the amount as a string` };
  }
  const isPlain = typeof json === "number" || /^-?\d+(?:\.\d+)?$/.test(text);
  const parsed = isPlain ? parseScaledNumber(text, { scale, point: "." }) : undefined;
  if (parsed?.ok === true) return { ok: true, value: String(parsed.value) };
  return parsed?.error.code === "decimals"
    ? { ok: false, error: formatTooManyDecimals(text, parsed.error.plain, scale || undefined) }
    : { ok: false, error: 'expected a number such as 12.5 or "12.50"' };
}

function isInt(type: Type, types: ValueTypes): boolean {
  const shape = getTypeShape(type, types);
  return shape.tag === "Option" ? isInt(shape.item, types) : shape.tag === "Int";
}

/** Returns whether a value of the type may contain an Int. Any struct or enum with fields is assumed to contain one. */
function hasNumbers(type: Type, types: ValueTypes): boolean {
  const shape = getTypeShape(type, types);
  if (shape.tag === "Option" || shape.tag === "List") return hasNumbers(shape.item, types);
  if (shape.tag === "data") return shape.constructors.some(({ fields }) => fields.length > 0);
  if (shape.tag === "tuple") return shape.items.some((item) => hasNumbers(item, types));
  return !["String", "Bool", "Char", "Float64"].includes(shape.tag);
}
