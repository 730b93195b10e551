import type { ResolvedImport, ResolvedPackage } from "../tree/core.ts";
import { getVariants } from "../tree/core.ts";
import type { Import, ImportItem, PackageSyntax } from "../tree/syntax.ts";
import { arityMax, predef } from "../tree/type.ts";
import type { PackageExports } from "./interface.ts";
import { getPackageExports } from "./interface.ts";
import type { ImportUse, ResolverScope } from "./scope.ts";
import { report } from "./scope.ts";
import { findSimilarNames } from "./similar-names.ts";

type Packages = ReadonlyMap<string, ResolvedPackage>;

/** An import with its usage flag, which is read after the package has been resolved. */
type OpenImport = Omit<ResolvedImport, "used"> & { readonly use: ImportUse };

/** Fills an empty scope with the function types, then all of Predef, then the imports, which may shadow both. */
export function openImports(
  scope: ResolverScope,
  syntax: PackageSyntax,
  packages: Packages,
): readonly OpenImport[] {
  for (let arity = 1; arity <= arityMax; arity += 1) {
    const name = `Fn${arity}`;
    const entry = { tag: "type", package: predef, name, declaration: undefined } as const;
    scope.types.set(name, { ...entry, import: undefined });
  }
  if (scope.package !== predef) openPredef(scope, packages);
  const locals = new Set<string>();
  return syntax.imports.flatMap((declaration) => openImport(scope, declaration, packages, locals));
}

function openPredef(scope: ResolverScope, packages: Packages): void {
  const resolved = packages.get(predef);
  if (resolved === undefined) throw new Error(`${scope.package} is resolved before ${predef}`);
  const visible = getPackageExports(resolved);
  const names = new Set([
    ...visible.values.keys(),
    ...visible.types.keys(),
    ...visible.constructors.keys(),
  ]);
  for (const name of names) {
    importName(scope, { package: predef, visible }, { name, local: name }, { used: true });
  }
}

type Origin = { readonly package: string; readonly visible: PackageExports };

/**
 * Imports everything with this name: a value, a type, a constructor, or both a type and a constructor. Returns whether
 * anything was found.
 */
function importName(
  scope: ResolverScope,
  { package: owner, visible }: Origin,
  { name, local }: { readonly name: string; readonly local: string },
  use: ImportUse,
): boolean {
  const value = visible.values.get(name);
  const type = visible.types.get(name);
  const constructorEntry = visible.constructors.get(name);
  if (value !== undefined) {
    scope.values.set(local, { tag: "global", package: owner, name: value, import: use });
  }
  if (type !== undefined) {
    const entry = { tag: "type", package: type.package, name: type.name } as const;
    scope.types.set(local, { ...entry, declaration: type, import: use });
  }
  if (constructorEntry !== undefined) {
    scope.constructors.set(local, { tag: "constructor", ...constructorEntry, import: use });
  }
  return value !== undefined || type !== undefined || constructorEntry !== undefined;
}

function openImport(
  scope: ResolverScope,
  { package: owner, items }: Import,
  packages: Packages,
  locals: Set<string>,
): readonly OpenImport[] {
  const resolved = packages.get(owner.text);
  const origin = resolved && {
    package: owner.text,
    resolved,
    visible: getPackageExports(resolved),
  };
  return items.map((item) => {
    const { name, local, upper } = item;
    if (locals.has(local.text)) {
      report(scope, local.region, { code: "DuplicatedImport", name: local.text });
    }
    locals.add(local.text);
    const use: ImportUse = { used: owner.text === predef };
    const names = { name: name.text, local: local.text };
    if (origin === undefined || !importName(scope, origin, names, use)) {
      poison(scope, item);
      use.used = true;
      if (origin !== undefined) reportUnknownName(scope, item, origin);
    }
    return { package: owner.text, ...names, upper, region: name.region, use };
  });
}

/** Marks a failed import, so that its uses report no further problems. */
function poison(scope: ResolverScope, { local, upper }: ImportItem): void {
  if (upper) {
    scope.types.set(local.text, { tag: "poisoned" });
    scope.constructors.set(local.text, { tag: "poisoned" });
  } else {
    scope.values.set(local.text, { tag: "poisoned" });
  }
}

function reportUnknownName(
  scope: ResolverScope,
  { name, upper }: ImportItem,
  { resolved, visible }: Origin & { readonly resolved: ResolvedPackage },
): void {
  const candidates = upper
    ? [...visible.types.keys(), ...visible.constructors.keys()]
    : [...visible.values.keys()];
  const definedNames = [
    ...resolved.values.map((value) => (value.tag === "value" ? value.written : value.name)),
    ...resolved.types.flatMap((type) => [type, ...getVariants(type)].map((it) => it.name)),
  ];
  report(scope, name.region, {
    code: "UnknownImportName",
    package: resolved.name,
    name: name.text,
    hidden: definedNames.includes(name.text),
    suggestions: findSimilarNames(name.text, candidates),
    exported: [...new Set(candidates)],
  });
}
