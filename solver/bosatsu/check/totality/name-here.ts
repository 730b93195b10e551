import type { ConstructorRef, ResolvedPackage } from "../../tree/core.ts";
import { qualified } from "../declared-types.ts";

/** Returns a function that names a constructor as this package does, with import aliases. */
export function nameHere(resolved: ResolvedPackage): (ref: ConstructorRef) => string {
  const imported = new Map<string, string>();
  for (const { package: owner, name, local, upper } of resolved.imports) {
    if (upper) imported.set(qualified(owner, name), local);
  }
  return (ref) => imported.get(qualified(ref.package, ref.name)) ?? ref.name;
}
