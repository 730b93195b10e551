import type { CheckedPackage } from "../tree/checked.ts";
import { predef } from "../tree/type.ts";

/** Returns a package and its transitive imports, in the order of `packages`. */
export function collectTransitiveImports(
  packages: readonly CheckedPackage[],
  name: string,
): readonly CheckedPackage[] {
  const needed = new Set([name, predef]);
  for (const { resolved } of packages.toReversed()) {
    if (!needed.has(resolved.name)) continue;
    for (const each of resolved.imports) needed.add(each.package);
  }
  return packages.filter(({ resolved }) => needed.has(resolved.name));
}
