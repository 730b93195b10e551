import type { ConstructorRef, ResolvedPackage } from "../../tree/core.ts";
import { qualifyName } from "../declared-types.ts";

/**
 * Returns a function that gives the name by which this package refers to a constructor, taking import aliases into
 * account.
 */
export function createConstructorNamer(resolved: ResolvedPackage): (ref: ConstructorRef) => string {
  const imported = new Map<string, string>();
  for (const {
    package: owner,
    name,
    local: localName,
    upper: isTypeOrConstructor,
  } of resolved.imports) {
    if (isTypeOrConstructor) imported.set(qualifyName(owner, name), localName);
  }
  return (ref) => imported.get(qualifyName(ref.package, ref.name)) ?? ref.name;
}
