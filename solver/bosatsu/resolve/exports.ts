import type { ResolvedExport, TypeDeclaration } from "../tree/core.ts";
import type { PackageSyntax } from "../tree/syntax.ts";
import type { ResolverScope } from "./scope.ts";
import { report } from "./scope.ts";
import { findSimilarNames } from "./similar-names.ts";

/** Resolves the export list, which may name only the package's own definitions. */
export function resolveExports(
  scope: ResolverScope,
  { exports }: PackageSyntax,
  types: readonly TypeDeclaration[],
): readonly ResolvedExport[] {
  const names = new Set(types.map(({ name }) => name));
  return (exports?.items ?? []).flatMap((item): readonly ResolvedExport[] => {
    const { text: name, region } = item.name;
    const isTypeExport = item.tag === "type";
    if (isTypeExport && names.has(name))
      return [{ tag: "type", name, constructors: item.constructors, region }];
    const entry = (isTypeExport ? scope.types : scope.values).get(name);
    if (entry?.tag === "global" && entry.import === undefined) {
      return [{ tag: "value", name, global: entry.name, region }];
    }
    const imported = entry !== undefined;
    const suggestions = findSimilarNames(name, isTypeExport ? names : scope.defined.values.keys());
    report(scope, region, {
      code: "UnknownExport",
      name,
      isTypeName: isTypeExport,
      imported,
      suggestions,
    });
    return [];
  });
}
