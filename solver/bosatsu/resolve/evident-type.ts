import type { CorePattern } from "../tree/core.ts";
import { getLiteralType } from "../tree/literal-type.ts";
import type { Type } from "../tree/type.ts";
import { predef, stringType, tupleType, unitType } from "../tree/type.ts";

/** Returns a pattern's type if it is evident from the pattern itself, without inference. */
export function getEvidentType(pattern: CorePattern): Type | undefined {
  switch (pattern.tag) {
    case "annotated":
      return pattern.type;
    case "as":
      return getEvidentType(pattern.pattern);
    case "literal":
      return getLiteralType(pattern.literal);
    case "string":
      return stringType;
    case "constructor":
      return getEvidentTupleType(pattern);
    default:
      return undefined;
  }
}

function getEvidentTupleType(pattern: Extract<CorePattern, { readonly tag: "constructor" }>) {
  const { ref, args } = pattern;
  if (ref.package !== predef) return undefined;
  if (ref.name === "Unit") return unitType;
  if (!/^Tuple\d+$/.test(ref.name)) return undefined;
  const items = args.map(getEvidentType).filter((item) => item !== undefined);
  return items.length === args.length ? tupleType(items) : undefined;
}
