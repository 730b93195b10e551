import type { ExprOf } from "../../tree/core.ts";
import type { ExpectationReason, FormPart } from "../../tree/problem-type.ts";
import type { Region } from "../../tree/source.ts";
import { getSourceName } from "./infer-name.ts";

type Call = ExprOf<"apply">;

/**
 * Returns why an argument must have its type, for messages. A desugared call is described by its source
 * form.
 */
export function getArgumentReason(call: Call, index: number): ExpectationReason {
  const part = isInSource(call) ? undefined : getArgumentRole(call, index);
  if (part !== undefined) return { from: "form", part };
  return {
    from: "argument",
    of: getSourceName(call.fn),
    index,
    count: call.args.length,
    call: call.region,
  };
}

/**
 * Returns whether a call is in the source. In a generated call, the function has the whole call's region.
 */
function isInSource({ fn, region }: Call): boolean {
  return !isSameRegion(fn.region, region);
}

function isSameRegion(one: Region, other: Region): boolean {
  return one.start === other.start && one.end === other.end;
}

/** The roles of the arguments of each function that desugaring generates. */
const argumentRoles: ReadonlyMap<string, readonly (FormPart | undefined)[]> = new Map([
  ["concat_String", ["text"]],
  ["char_to_String", ["character"]],
  ["add_key", [undefined, "key", "value"]],
  ["map_List", ["source", "element"]],
  ["flat_map_List", ["source", "element"]],
  ["foldl_List", ["source"]],
]);

function getArgumentRole({ fn }: Call, index: number): FormPart | undefined {
  return fn.tag === "global" ? argumentRoles.get(fn.name)?.[index] : undefined;
}
