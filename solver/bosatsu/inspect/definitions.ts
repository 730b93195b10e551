import type { TypedFile } from "../compile.ts";
import type { CheckedPackage, KindedType } from "../tree/checked.ts";
import type { ConstructorDeclaration, ConstructorRef, GlobalRef, TopLevel } from "../tree/core.ts";
import { getVariants } from "../tree/core.ts";
import type { Region, SourceLocation } from "../tree/source.ts";
import { predef } from "../tree/type.ts";
import type { Alias } from "./fold-aliases.ts";
import { toAlias } from "./fold-aliases.ts";

// Finds the declarations behind the names in a file, for hover and go-to-definition.

/** The file being inspected, with the packages that it can refer to. */
export type InspectedFile = {
  readonly file: TypedFile;
  readonly text: string;
  /** The packages by name, including the file's own. */
  readonly packages: ReadonlyMap<string, CheckedPackage>;
  readonly texts: ReadonlyMap<string, string>;
};

export type DeclaredConstructor = {
  readonly kindedType: KindedType;
  readonly variant: ConstructorDeclaration;
};

export function findConstructorByRef(
  inspected: InspectedFile,
  ref: ConstructorRef,
): DeclaredConstructor | undefined {
  for (const kindedType of inspected.packages.get(ref.package)?.types.values() ?? []) {
    const variant = getVariants(kindedType.declaration).find(({ name }) => name === ref.name);
    if (variant !== undefined) return { kindedType, variant };
  }
  return undefined;
}

/** Looks up a constructor in the file, then in its imports, then in Predef. */
export function findConstructorByName(
  inspected: InspectedFile,
  name: string,
): DeclaredConstructor | undefined {
  const { resolved } = inspected.file.checked;
  const localConstructor = findConstructorByRef(inspected, { package: resolved.name, name });
  if (localConstructor !== undefined) return localConstructor;
  const imported = resolved.imports.find((it) => it.upper && it.local === name);
  return findConstructorByRef(inspected, imported ?? { package: predef, name });
}

/** Returns a top-level value by its unique name. */
export function findTopLevel(inspected: InspectedFile, ref: GlobalRef): TopLevel | undefined {
  const values = inspected.packages.get(ref.package)?.resolved.values ?? [];
  return values.find(({ name }) => name === ref.name);
}

export function getSourceName(value: TopLevel): string | undefined {
  return value.tag === "value" ? value.written : value.name;
}

/** Finds a name within its declaration, or returns the whole region if it is not there. */
export function findNameRegion(text: string, region: Region, name: string): Region {
  const word = /^\w+$/.test(name) ? new RegExp(`(?<!\\w)${name}(?!\\w)`, "g") : undefined;
  const declarationText = text.slice(region.start, region.end);
  const nameOffset =
    word === undefined ? declarationText.indexOf(name) : (word.exec(declarationText)?.index ?? -1);
  if (nameOffset === -1) return region;
  return { start: region.start + nameOffset, end: region.start + nameOffset + name.length };
}

/** Returns the location of a declaration's name in a package. */
export function getDeclarationLocation(
  inspected: InspectedFile,
  packageName: string,
  { region, name }: { readonly region: Region; readonly name: string },
): SourceLocation | undefined {
  const path = inspected.packages.get(packageName)?.resolved.path;
  const text = path === undefined ? undefined : inspected.texts.get(path);
  if (path === undefined || text === undefined) return undefined;
  return { path, region: findNameRegion(text, region, name) };
}

/** Returns the aliases that the file declares or imports. */
export function getAliases(inspected: InspectedFile): readonly Alias[] {
  const { resolved } = inspected.file.checked;

  const imported = resolved.imports.flatMap(({ package: owner, name, local }) => {
    const declaration = inspected.packages.get(owner)?.types.get(name)?.declaration;
    return declaration === undefined ? [] : toAlias(declaration, local);
  });
  return [...resolved.types.flatMap((type) => toAlias(type, type.name)), ...imported];
}
