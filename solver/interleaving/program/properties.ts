import type { Evaluation } from "../../bosatsu/evaluate/evaluate.ts";
import type { CheckedPackage } from "../../bosatsu/tree/checked.ts";
import type { SourceLocation } from "../../bosatsu/tree/source.ts";
import { predef } from "../../bosatsu/tree/type.ts";
import type { Value } from "../../bosatsu/tree/value.ts";
import { argumentsOf, exportedValues } from "../../program/exported.ts";
import { sourceFault, sourcesFault } from "../../program/fault.ts";
import { dataIn, fieldIn, listOf, textIn } from "../../program/values.ts";

/** The package that defines the type `Property`. */
const propertyPackage = "Yichus/Interleaving";

/** A condition on the shared cells that must hold always, or at some time. */
export type Property = {
  readonly name: string;
  readonly expect: "always" | "sometimes";
  /** After every step, or only when all operations have come to their end. */
  readonly moment: "every step" | "end";
  /** A program that reads and answers with a Bool. */
  readonly holds: Value;
  readonly place: SourceLocation;
};

// In the order of the constructors in library/yichus-interleaving.bosatsu.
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
): readonly Property[] {
  const properties: Property[] = [];
  for (const { type, place, global, package: checked } of exportedValues(packages)) {
    const [item] = argumentsOf(type, predef, "List") ?? [];
    if (item === undefined || argumentsOf(item, propertyPackage, "Property") === undefined)
      continue;
    for (const value of listOf(evaluation.value(checked.resolved.name, global))) {
      const property = propertyIn(value, place);
      if (properties.some(({ name }) => name === property.name)) {
        throw sourceFault(
          place,
          `Two properties are named "${property.name}".`,
          "Rename one: results identify properties by name.",
        );
      }
      properties.push(property);
    }
  }
  if (properties.length > 0) return properties;
  throw sourcesFault(
    `No package exports properties, a value of type List[Property] from ${propertyPackage}.`,
    "Add the file that declares them to the command, or export the value.",
  );
}

function propertyIn(value: Value, place: SourceLocation): Property {
  const data = dataIn(value);
  const declared = constructors[data[0]];
  if (declared === undefined) throw new TypeError(`a property has no constructor ${data[0]}`);
  return { name: textIn(data, 1), ...declared, holds: fieldIn(data, 2), place };
}
