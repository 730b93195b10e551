import type { Evaluation } from "../../bosatsu/evaluate/evaluate.ts";
import type { CheckedPackage } from "../../bosatsu/tree/checked.ts";
import type { SourceLocation } from "../../bosatsu/tree/source.ts";
import { predef } from "../../bosatsu/tree/type.ts";
import type { Value } from "../../bosatsu/tree/value.ts";
import { getExportedValues, getTypeArguments } from "../../program/exported.ts";
import { createInputError, createSourceError } from "../../program/input-error.ts";
import { expectData, getDataField, getStringField, listToArray } from "../../program/values.ts";

/** The package that defines the type `Property`. */
const propertyPackage = "Yichus/Interleaving";

/** A condition on the shared cells that must hold in every interleaving (`always`) or in at least one (`sometimes`). */
export type ModelProperty = {
  readonly name: string;
  readonly expect: "always" | "sometimes";
  /** Whether the property is checked after every step, or only once all operations have finished. */
  readonly moment: "every step" | "end";
  /** A read-only program that returns a Bool. */
  readonly predicate: Value;
  readonly location: SourceLocation;
};

// These are in the same order as the constructors in library/yichus-interleaving.bosatsu.
const constructors = [
  { expect: "always", moment: "every step" },
  { expect: "always", moment: "end" },
  { expect: "sometimes", moment: "every step" },
  { expect: "sometimes", moment: "end" },
] as const;

/** Returns the properties of all exported lists, in the order of packages and exports. */
export function findProperties(
  packages: readonly CheckedPackage[],
  evaluation: Evaluation,
): readonly ModelProperty[] {
  const properties: ModelProperty[] = [];
  for (const { type, location, global, package: checked } of getExportedValues(packages)) {
    const [itemType] = getTypeArguments(type, predef, "List") ?? [];
    if (
      itemType === undefined ||
      getTypeArguments(itemType, propertyPackage, "Property") === undefined
    )
      continue;
    for (const value of listToArray(evaluation.value(checked.resolved.name, global))) {
      const property = decodeProperty(value, location);
      if (properties.some(({ name }) => name === property.name)) {
        throw createSourceError(
          location,
          `Two properties are named "${property.name}".`,
          "Rename one: results identify properties by name.",
        );
      }
      properties.push(property);
    }
  }
  if (properties.length > 0) return properties;
  throw createInputError(
    `No package exports properties, a value of type List[Property] from ${propertyPackage}.`,
    "Add the file that declares them to the command, or export the value.",
  );
}

function decodeProperty(value: Value, location: SourceLocation): ModelProperty {
  const data = expectData(value);
  const variant = constructors[data[0]];
  if (variant === undefined) throw new TypeError(`a property has no constructor ${data[0]}`);
  return { name: getStringField(data, 1), ...variant, predicate: getDataField(data, 2), location };
}
