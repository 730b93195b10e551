import type { ResolvedExport, TypeDeclaration } from "../tree/core.ts";
import type { PackageSyntax } from "../tree/syntax.ts";
import { findSimilarNames } from "./near-names.ts";
import type { ResolverScope } from "./scope.ts";
import { report } from "./scope.ts";

/** Resolves the export list, which may name only the package's own definitions. */
export function resolveExports(
  scope: ResolverScope,
  { exports }: PackageSyntax,
  types: readonly TypeDeclaration[],
): readonly ResolvedExport[] {
  const names = new Set(types.map(({ name }) => name));
  return (exports?.items ?? []).flatMap((item): readonly ResolvedExport[] => {
    const { text: name, region } = item.name;
    const upper = item.tag === "type";
    if (upper && names.has(name))
      return [{ tag: "type", name, constructors: item.constructors, region }];
    const meaning = (upper ? scope.types : scope.values).get(name);
    if (meaning?.tag === "global" && meaning.import === undefined) {
      return [{ tag: "value", name, global: meaning.name, region }];
    }
    const imported = meaning !== undefined;
    const suggestions = findSimilarNames(name, upper ? names : scope.defined.values.keys());
    report(scope, region, { code: "UnknownExport", name, upper, imported, suggestions });
    return [];
  });
}
