import type { TypedFile } from "../compile.ts";
import type { CheckedPackage, KindedType } from "../tree/checked.ts";
import type { ConstructorDeclaration, ConstructorRef, GlobalRef, TopLevel } from "../tree/core.ts";
import { getVariants } from "../tree/core.ts";
import type { Region, SourceLocation } from "../tree/source.ts";
import { predef } from "../tree/type.ts";
import type { Alias } from "./fold-aliases.ts";
import { toAlias } from "./fold-aliases.ts";

// Finds the declarations behind the names in a file, for hover and go-to-definition.

/** A file to look into, with the packages that it can name. */
export type InspectedFile = {
  readonly file: TypedFile;
  readonly text: string;
  /** By package name, the file's own too. */
  readonly packages: ReadonlyMap<string, CheckedPackage>;
  readonly texts: ReadonlyMap<string, string>;
};

export type DeclaredConstructor = {
  readonly kinded: KindedType;
  readonly variant: ConstructorDeclaration;
};

export function findConstructorByRef(
  focus: InspectedFile,
  ref: ConstructorRef,
): DeclaredConstructor | undefined {
  for (const kinded of focus.packages.get(ref.package)?.types.values() ?? []) {
    const variant = getVariants(kinded.declaration).find(({ name }) => name === ref.name);
    if (variant !== undefined) return { kinded, variant };
  }
  return undefined;
}

/** Looks up a constructor in the file, then in its imports, then in Predef. */
export function findConstructorByName(
  focus: InspectedFile,
  name: string,
): DeclaredConstructor | undefined {
  const { resolved } = focus.file.checked;
  const own = findConstructorByRef(focus, { package: resolved.name, name });
  if (own !== undefined) return own;
  const imported = resolved.imports.find((it) => it.upper && it.local === name);
  return findConstructorByRef(focus, imported ?? { package: predef, name });
}

/** Returns a top-level value by its unique name. */
export function findTopLevel(focus: InspectedFile, ref: GlobalRef): TopLevel | undefined {
  const values = focus.packages.get(ref.package)?.resolved.values ?? [];
  return values.find(({ name }) => name === ref.name);
}

export function writtenName(value: TopLevel): string | undefined {
  return value.tag === "value" ? value.written : value.name;
}

/** Finds a name within its declaration, or returns the whole region if it is not there. */
export function findNameRegion(text: string, region: Region, name: string): Region {
  const word = /^\w+$/.test(name) ? new RegExp(`(?<!\\w)${name}(?!\\w)`, "g") : undefined;
  const stretch = text.slice(region.start, region.end);
  const at = word === undefined ? stretch.indexOf(name) : (word.exec(stretch)?.index ?? -1);
  if (at === -1) return region;
  return { start: region.start + at, end: region.start + at + name.length };
}

/** Returns the location of a declaration's name in a package. */
export function getDeclarationLocation(
  focus: InspectedFile,
  packageName: string,
  { region, name }: { readonly region: Region; readonly name: string },
): SourceLocation | undefined {
  const path = focus.packages.get(packageName)?.resolved.path;
  const text = path === undefined ? undefined : focus.texts.get(path);
  if (path === undefined || text === undefined) return undefined;
  return { path, region: findNameRegion(text, region, name) };
}

/** Returns the aliases that the file declares or imports. */
export function getAliases(focus: InspectedFile): readonly Alias[] {
  const { resolved } = focus.file.checked;

  const imported = resolved.imports.flatMap(({ package: owner, name, local }) => {
    const declaration = focus.packages.get(owner)?.types.get(name)?.declaration;
    return declaration === undefined ? [] : toAlias(declaration, local);
  });
  return [...resolved.types.flatMap((type) => toAlias(type, type.name)), ...imported];
}
