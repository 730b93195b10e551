import type { CheckedPackage } from "../bosatsu/tree/checked.ts";
import type { SourceLocation } from "../bosatsu/tree/source.ts";
import { type Type, unapply } from "../bosatsu/tree/type.ts";

/** A value that a package exports. */
export type ExportedValue = {
  readonly package: CheckedPackage;
  readonly name: string;
  /** The name that the evaluator uses for the value, which is unique within its package. */
  readonly global: string;
  readonly type: Type;
  /** Where it is defined. */
  readonly location: SourceLocation;
};

/** Returns all exported values, by package and in the order of the export lines. */
export function getExportedValues(packages: readonly CheckedPackage[]): readonly ExportedValue[] {
  return packages.flatMap((checkedPackage) =>
    checkedPackage.resolved.exports.flatMap((item) => {
      if (item.tag !== "value") return [];
      const type = checkedPackage.valueTypes.get(item.global);
      if (type === undefined) throw new Error(`${item.global} is exported without a type`);
      const { name, global } = item;
      return [
        {
          package: checkedPackage,
          name,
          global,
          type,
          location: getDefinitionLocation(checkedPackage, global),
        },
      ];
    }),
  );
}

/** Returns where a top-level value is defined. */
export function getDefinitionLocation(
  checkedPackage: CheckedPackage,
  global: string,
): SourceLocation {
  const { path, headerRegion, values } = checkedPackage.resolved;
  const definition = values.find(({ name }) => name === global);
  return { path, region: definition?.region ?? headerRegion };
}

/** Returns the arguments of `packageName::name[...]`, or `undefined` for any other type. */
export function getTypeArguments(
  type: Type,
  packageName: string,
  name: string,
): readonly Type[] | undefined {
  const { head, args } = unapply(type);
  if (head.tag !== "constant" || head.package !== packageName || head.name !== name) {
    return undefined;
  }
  return args;
}

/** Returns whether the type is free of variables and quantifiers. */
export function isClosed(type: Type): boolean {
  switch (type.tag) {
    case "constant":
      return true;
    case "apply":
      return isClosed(type.fn) && isClosed(type.argument);
    case "forall":
    case "exists":
    case "variable":
    case "skolem":
    case "meta":
      return false;
  }
}
