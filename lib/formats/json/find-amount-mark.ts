import type * as z from "zod";
import { amountMarks } from "./amount-marks.ts";

/** `depth` is the number of tokens that lead to the marked field. */
export type FoundMark = { readonly kind: "amount" | "input"; readonly depth: number };

/** Returns the mark that applies to the value at a path, such as `["keys", "0", "final"]`, in any case of a union. */
export function findAmountMark(
  schema: object,
  tokens: readonly string[],
  depth = 0,
): FoundMark | undefined {
  const mark = amountMarks.get(schema);
  if (typeof mark === "object") return findAmountMark(mark.holds, tokens, depth);
  if (mark !== undefined)
    return mark === "input" || depth === tokens.length ? { kind: mark, depth } : undefined;
  const { def } = (schema as z.core.$ZodTypes)._zod;
  const token = tokens[depth];
  const inside = (child: object | null | undefined) =>
    child && token !== undefined ? findAmountMark(child, tokens, depth + 1) : undefined;
  const same = (other: object) => findAmountMark(other, tokens, depth);
  switch (def.type) {
    case "object":
      return Object.hasOwn(def.shape, token ?? "") ? inside(def.shape[token ?? ""]) : undefined;
    case "array":
      return inside(def.element);
    case "tuple":
      return inside(def.items[Number(token)] ?? def.rest);
    case "record":
      return inside(def.valueType);
    case "union":
      return def.options.values().map(same).find(Boolean);
    case "pipe":
      return same(def.in);
    default:
      return "innerType" in def ? same(def.innerType) : undefined;
  }
}
