import type { ExactJson } from "@receipts/formats/json/exact-json.ts";
import { getTypeShape, type ValueTypes, type Variant } from "../../bosatsu/evaluate/value-types.ts";
import type { Type } from "../../bosatsu/tree/type.ts";

/** Supplies the primitive values of a generated input. */
export type ValueChooser = {
  readonly integer: () => bigint;
  readonly text: () => string;
  /** Returns an integer from 0 to `count - 1`. */
  readonly integerBelow: (count: number) => number;
};

/** Limits on the length of generated lists and on the nesting of values. */
const listLengthMax = 3;
const depthMax = 6;

/** Generates JSON of the given type. Returns undefined for a type that JSON cannot express. */
export function generateInput(
  type: Type,
  types: ValueTypes,
  chooser: ValueChooser,
  depth = 0,
): ExactJson | undefined {
  const shape = getTypeShape(type, types);
  const generate = (part: Type): ExactJson | undefined =>
    generateInput(part, types, chooser, depth + 1);
  switch (shape.tag) {
    case "Int":
      return chooser.integer();
    case "Float64":
      return [0, 1.5, -2.25][chooser.integerBelow(3)] ?? 0;
    case "String":
      return chooser.text();
    case "Char":
      return "a";
    case "Bool":
      return chooser.integerBelow(2) === 1;
    case "List":
      return getAllIfDefined(
        Array.from({ length: chooseListLength(chooser, depth) }, () => generate(shape.item)),
      );
    case "Option": {
      const isNested = getTypeShape(shape.item, types).tag === "Option";
      if (depth >= depthMax || chooser.integerBelow(3) === 0) return isNested ? [] : null;
      const item = generate(shape.item);
      return isNested && item !== undefined ? [item] : item;
    }
    case "tuple":
      return getAllIfDefined(shape.items.map(generate));
    case "Dict":
      return new Map();
    case "data":
      return generateData(shape.name, shape.constructors, { generate, chooser, depth });
    default:
      return undefined;
  }
}

function chooseListLength(chooser: ValueChooser, depth: number): number {
  return depth >= depthMax ? 0 : chooser.integerBelow(listLengthMax + 1);
}

type GeneratorContext = {
  readonly generate: (part: Type) => ExactJson | undefined;
  readonly chooser: ValueChooser;
  readonly depth: number;
};

function generateData(
  name: string,
  constructors: readonly Variant[],
  { generate, chooser, depth }: GeneratorContext,
): ExactJson | undefined {
  // At the depth limit, only constructors without fields are chosen.
  const leafConstructors = constructors.filter(({ fields }) => fields.length === 0);
  const candidates = depth >= depthMax ? leafConstructors : constructors;
  const variant = candidates[chooser.integerBelow(candidates.length)];
  if (variant === undefined) return undefined;
  const isStruct = constructors.length === 1 && variant.name === name;
  if (!isStruct && variant.fields.length === 0) return variant.name;
  const values = getAllIfDefined(variant.fields.map(({ type }) => generate(type)));
  if (values === undefined) return undefined;
  const fields = new Map(
    variant.fields.flatMap((field, index): [string, ExactJson][] => {
      const value = values[index];
      return value === undefined ? [] : [[field.name, value]];
    }),
  );
  return isStruct ? fields : new Map<string, ExactJson>([[variant.name, fields]]);
}

function getAllIfDefined(
  items: readonly (ExactJson | undefined)[],
): readonly ExactJson[] | undefined {
  const defined = items.flatMap((item) => (item === undefined ? [] : [item]));
  return defined.length === items.length ? defined : undefined;
}
