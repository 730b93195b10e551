import type { ConstructorRef, ResolvedPackage } from "../../tree/core.ts";
import { qualifyName } from "../declared-types.ts";

/** Returns a function that names a constructor as this package does, with import aliases. */
export function createConstructorNamer(resolved: ResolvedPackage): (ref: ConstructorRef) => string {
  const imported = new Map<string, string>();
  for (const { package: owner, name, local, upper } of resolved.imports) {
    if (upper) imported.set(qualifyName(owner, name), local);
  }
  return (ref) => imported.get(qualifyName(ref.package, ref.name)) ?? ref.name;
}
