import type {
  CoreListItem,
  CorePattern,
  CoreStringPart,
  ResolvedPackage,
  TypeDeclaration,
} from "../../tree/core.ts";
import type { Type } from "../../tree/type.ts";
import { applyType, constant, predef } from "../../tree/type.ts";

/** Shorthand builders for declarations and patterns in tests. */

const region = { start: 0, end: 0 };

/** Declares a data type in Predef, as in `data("Option", ["a"], { None: [], Some: [variable("a")] })`. */
export function data(
  name: string,
  params: readonly string[],
  variants: { readonly [variant: string]: readonly Type[] },
): TypeDeclaration {
  return {
    package: predef,
    name,
    params: params.map((param) => ({ name: param, variance: undefined, kind: undefined })),
    body: {
      tag: "data",
      constructors: Object.entries(variants).map(([variant, fields], index) => ({
        package: predef,
        name: variant,
        typeName: name,
        index,
        fields: fields.map((type, fieldIndex) => ({
          name: `field${fieldIndex}`,
          type,
          default: undefined,
          region,
        })),
        existentials: [],
        region,
      })),
    },
    region,
  };
}

export function createPackageWithTypes(...types: readonly TypeDeclaration[]): ResolvedPackage {
  return {
    path: "test.bosatsu",
    name: predef,
    imports: [],
    exports: [],
    exposes: undefined,
    headerRegion: region,
    types,
    values: [],
  };
}

export function variable(name: string): Type {
  return { tag: "variable", name };
}

export function namedType(name: string, ...args: readonly Type[]): Type {
  return applyType(constant(name), ...args);
}

export const standardTypes: readonly TypeDeclaration[] = [
  data("Bool", [], { False: [], True: [] }),
  data("Option", ["a"], { None: [], Some: [variable("a")] }),
  data("List", ["a"], {
    EmptyList: [],
    NonEmptyList: [variable("a"), namedType("List", variable("a"))],
  }),
  data("Tuple2", ["a", "b"], { Tuple2: [variable("a"), variable("b")] }),
  data("Tuple3", ["a", "b", "c"], { Tuple3: [variable("a"), variable("b"), variable("c")] }),
  data("Unit", [], { Unit: [] }),
];

export const wildcard: CorePattern = { tag: "wildcard", region };

export function int(value: number): CorePattern {
  return { tag: "literal", literal: { tag: "int", value: BigInt(value) }, region };
}

export function char(value: string): CorePattern {
  return { tag: "literal", literal: { tag: "char", value }, region };
}

export function text(value: string): CorePattern {
  return { tag: "literal", literal: { tag: "string", value }, region };
}

export function constructorPattern(name: string, ...args: readonly CorePattern[]): CorePattern {
  return { tag: "constructor", ref: { package: predef, name }, args, region };
}

export function either(...alternatives: readonly CorePattern[]): CorePattern {
  return { tag: "union", alternatives, region };
}

export const glob = "*";

/** Builds a list pattern. For example, `list(wildcard, glob, int(1))` is `[_, *_, 1]`. */
export function list(...items: readonly (CorePattern | typeof glob)[]): CorePattern {
  const core = items.map(
    (item): CoreListItem =>
      item === glob ? { tag: "glob", local: undefined, region } : { tag: "item", pattern: item },
  );
  return { tag: "list", items: core, region };
}

/** Builds a string pattern, in which `*` matches any text and `?` matches any single character, as in `string("ab*?")`. */
export function string(pattern: string): CorePattern {
  const parts = (pattern.match(/[^*?]+|./g) ?? []).map((part): CoreStringPart => {
    if (part === "*") return { tag: "glob", local: undefined, region };
    if (part === "?") return { tag: "char", local: undefined, region };
    return { tag: "text", text: part };
  });
  return { tag: "string", parts, region };
}
