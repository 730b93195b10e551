import type { TypeDeclaration } from "../tree/core.ts";
import { substitute } from "../tree/substitute.ts";
import type { Type } from "../tree/type.ts";
import { applyType, mapArgumentsByName } from "../tree/type.ts";
import { freeVariables } from "../tree/type-leaves.ts";

/**
 * Expands an alias with these arguments, and applies any extra arguments to the result. Arguments may be missing if
 * their parameters appear only at the end of the right side: given `type L[a] = List[a]`, `L` expands to `List`.
 * Otherwise returns `undefined`.
 */
export function expandAlias(declaration: TypeDeclaration, args: readonly Type[]): Type | undefined {
  if (declaration.body.tag !== "alias") {
    throw new Error(`${declaration.package}::${declaration.name} is not an alias`);
  }
  const params = declaration.params.map(({ name }) => name);
  const body = dropTrailingVariables(declaration.body.type, params.slice(args.length));
  if (body === undefined) return undefined;
  const typeArguments = mapArgumentsByName(declaration.params, args);
  return applyType(substitute(body, typeArguments), ...args.slice(params.length));
}

/**
 * Drops the trailing arguments of a type if they are exactly the given variables. Returns `undefined` if they are not,
 * or if the rest of the type still mentions one of them.
 */
function dropTrailingVariables(type: Type, variables: readonly string[]): Type | undefined {
  let rest = type;
  for (const variable of variables.toReversed()) {
    if (rest.tag !== "apply") return undefined;
    if (rest.argument.tag !== "variable" || rest.argument.name !== variable) return undefined;
    rest = rest.fn;
  }
  const free = freeVariables(rest);
  return variables.some((variable) => free.has(variable)) ? undefined : rest;
}
