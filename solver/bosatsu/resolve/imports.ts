import type { ResolvedImport, ResolvedPackage } from "../tree/core.ts";
import { getVariants } from "../tree/core.ts";
import type { Import, ImportItem, PackageSyntax } from "../tree/syntax.ts";
import { arityMax, predef } from "../tree/type.ts";
import type { PackageExports } from "./package-exports.ts";
import { getPackageExports } from "./package-exports.ts";
import type { ImportUse, ResolverScope } from "./scope.ts";
import { report } from "./scope.ts";
import { findSimilarNames } from "./similar-names.ts";

type Packages = ReadonlyMap<string, ResolvedPackage>;

/** An import with its usage flag, which is read after the package has been resolved. */
type TrackedImport = Omit<ResolvedImport, "used"> & { readonly use: ImportUse };

/** Fills an empty scope with the function types, then all of Predef, then the imports, which may shadow both. */
export function addImportsToScope(
  scope: ResolverScope,
  syntax: PackageSyntax,
  packages: Packages,
): readonly TrackedImport[] {
  for (let arity = 1; arity <= arityMax; arity += 1) {
    const name = `Fn${arity}`;
    const entry = { tag: "type", package: predef, name, declaration: undefined } as const;
    scope.types.set(name, { ...entry, import: undefined });
  }
  if (scope.package !== predef) addPredefToScope(scope, packages);
  const locals = new Set<string>();
  return syntax.imports.flatMap((declaration) =>
    addImportToScope(scope, declaration, packages, locals),
  );
}

function addPredefToScope(scope: ResolverScope, packages: Packages): void {
  const resolved = packages.get(predef);
  if (resolved === undefined) throw new Error(`${scope.package} is resolved before ${predef}`);
  const packageExports = getPackageExports(resolved);
  const names = new Set([
    ...packageExports.values.keys(),
    ...packageExports.types.keys(),
    ...packageExports.constructors.keys(),
  ]);
  for (const name of names) {
    importName(scope, { package: predef, packageExports }, { name, local: name }, { used: true });
  }
}

type ImportSource = { readonly package: string; readonly packageExports: PackageExports };

/**
 * Imports everything with this name: a value, a type, a constructor, or both a type and a constructor. Returns whether
 * anything was found.
 */
function importName(
  scope: ResolverScope,
  { package: owner, packageExports }: ImportSource,
  { name, local: localName }: { readonly name: string; readonly local: string },
  use: ImportUse,
): boolean {
  const value = packageExports.values.get(name);
  const type = packageExports.types.get(name);
  const constructorEntry = packageExports.constructors.get(name);
  if (value !== undefined) {
    scope.values.set(localName, { tag: "global", package: owner, name: value, import: use });
  }
  if (type !== undefined) {
    const entry = { tag: "type", package: type.package, name: type.name } as const;
    scope.types.set(localName, { ...entry, declaration: type, import: use });
  }
  if (constructorEntry !== undefined) {
    scope.constructors.set(localName, { tag: "constructor", ...constructorEntry, import: use });
  }
  return value !== undefined || type !== undefined || constructorEntry !== undefined;
}

function addImportToScope(
  scope: ResolverScope,
  { package: owner, items }: Import,
  packages: Packages,
  locals: Set<string>,
): readonly TrackedImport[] {
  const resolved = packages.get(owner.text);
  const origin = resolved && {
    package: owner.text,
    resolved,
    packageExports: getPackageExports(resolved),
  };
  return items.map((item) => {
    const { name, local: localName, upper: isTypeOrConstructor } = item;
    if (locals.has(localName.text)) {
      report(scope, localName.region, { code: "DuplicatedImport", name: localName.text });
    }
    locals.add(localName.text);
    const use: ImportUse = { used: owner.text === predef };
    const names = { name: name.text, local: localName.text };
    if (origin === undefined || !importName(scope, origin, names, use)) {
      markImportFailed(scope, item);
      use.used = true;
      if (origin !== undefined) reportUnknownName(scope, item, origin);
    }
    return { package: owner.text, ...names, upper: isTypeOrConstructor, region: name.region, use };
  });
}

/** Marks a failed import, so that its uses report no further problems. */
function markImportFailed(
  scope: ResolverScope,
  { local: localName, upper: isTypeOrConstructor }: ImportItem,
): void {
  if (isTypeOrConstructor) {
    scope.types.set(localName.text, { tag: "poisoned" });
    scope.constructors.set(localName.text, { tag: "poisoned" });
  } else {
    scope.values.set(localName.text, { tag: "poisoned" });
  }
}

function reportUnknownName(
  scope: ResolverScope,
  { name, upper: isTypeOrConstructor }: ImportItem,
  { resolved, packageExports }: ImportSource & { readonly resolved: ResolvedPackage },
): void {
  const candidates = isTypeOrConstructor
    ? [...packageExports.types.keys(), ...packageExports.constructors.keys()]
    : [...packageExports.values.keys()];
  const definedNames = [
    ...resolved.values.map((value) => (value.tag === "value" ? value.written : value.name)),
    ...resolved.types.flatMap((type) => [type, ...getVariants(type)].map((it) => it.name)),
  ];
  report(scope, name.region, {
    code: "UnknownImportName",
    package: resolved.name,
    name: name.text,
    isPrivate: definedNames.includes(name.text),
    suggestions: findSimilarNames(name.text, candidates),
    exported: [...new Set(candidates)],
  });
}
