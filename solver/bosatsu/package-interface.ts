import type { CheckedPackage, KindedType } from "./tree/checked.ts";
import type { ResolvedPackage, TopLevel } from "./tree/core.ts";
import type { Type } from "./tree/type.ts";

// Serializes checked packages, so that bundles can ship the library precompiled.

/** Loaders for the parts of a package that its serialized interface omits. */
export type PackageBody = {
  readonly values: () => readonly TopLevel[];
  readonly checked: () => CheckedPackage;
};

type EncodedInterface = {
  readonly resolved: Omit<ResolvedPackage, "values">;
  readonly kinds: readonly (Omit<KindedType, "declaration" | "existentials"> & {
    readonly existentials: readonly (readonly [
      string,
      ReturnType<KindedType["existentials"]["get"]>,
    ])[];
  })[];
  readonly valueTypes: readonly (readonly [string, Type])[];
};

/** Serializes the parts of a package that its importers need. */
export function encodeInterface({ resolved, types, valueTypes }: CheckedPackage): string {
  const { values: _, ...header } = resolved;
  const kinds = header.types.map(({ name }) => {
    const kindedType = types.get(name);
    if (kindedType === undefined) throw new Error(`${resolved.name} has no kind for ${name}`);
    return { params: kindedType.params, existentials: [...kindedType.existentials] };
  });
  const encoded: EncodedInterface = { resolved: header, kinds, valueTypes: [...valueTypes] };
  return JSON.stringify(encoded);
}

/** Restores a package from its interface. Its code and inner types are loaded on first access. */
export function decodeInterface(text: string, body: PackageBody): CheckedPackage {
  // The cast is safe, because `encodeInterface` produced the text from a value of this type.
  const { resolved: header, kinds, valueTypes } = JSON.parse(text) as EncodedInterface;
  const types = header.types.map((declaration, index): readonly [string, KindedType] => {
    const { params = [], existentials = [] } = kinds[index] ?? {};
    const existentialEntries = existentials.map(([name, vars = []]) => [name, vars] as const);
    return [declaration.name, { declaration, params, existentials: new Map(existentialEntries) }];
  });
  return {
    resolved: {
      ...header,
      get values() {
        return body.values();
      },
    },
    types: new Map(types),
    valueTypes: new Map(valueTypes),
    get exprTypes() {
      return body.checked().exprTypes;
    },
    get patternTypes() {
      return body.checked().patternTypes;
    },
    get localTypes() {
      return body.checked().localTypes;
    },
  };
}

/** Returns the key of a package's code in `libraryInterfaces`. */
export function getValuesKey(name: string): string {
  return `values of ${name}`;
}

type EncodedValues = {
  readonly values: readonly TopLevel[];
  /** The path and the text of each number that JSON cannot represent. */
  readonly numbers: readonly { readonly keyPath: readonly string[]; readonly text: string }[];
};

/** Serializes a package's code. */
export function encodeValues({ values }: ResolvedPackage): string {
  const encoded: EncodedValues = { values, numbers: [...findNonJsonNumbers(values, [])] };
  return JSON.stringify(encoded, (_, value) => (typeof value === "bigint" ? null : value));
}

function* findNonJsonNumbers(
  tree: unknown,
  keyPath: readonly string[],
): Generator<EncodedValues["numbers"][number]> {
  if (typeof tree === "bigint") yield { keyPath, text: `${tree}n` };
  if (typeof tree === "number" && !Number.isFinite(tree)) yield { keyPath, text: String(tree) };
  if (Object.is(tree, -0)) yield { keyPath, text: "-0" };
  if (typeof tree !== "object" || tree === null) return;
  for (const [key, value] of Object.entries(tree))
    yield* findNonJsonNumbers(value, [...keyPath, key]);
}

/**
 * Reverses `encodeValues`. The numbers that JSON cannot represent are restored by their recorded paths, because
 * searching the tree for them would cost more than parsing it.
 */
export function decodeValues(encoded: string): readonly TopLevel[] {
  const { values, numbers } = JSON.parse(encoded) as EncodedValues;
  for (const { keyPath, text } of numbers) {
    let parent = values as unknown as Record<string, unknown>;
    for (const key of keyPath.slice(0, -1)) parent = parent[key] as Record<string, unknown>;
    parent[keyPath.at(-1) ?? ""] = text.endsWith("n") ? BigInt(text.slice(0, -1)) : Number(text);
  }
  return values;
}
