import { librarySources } from "./library/sources.ts";
import { parse } from "./parse/parse.ts";
import type { Source } from "./tree/source.ts";
import type { PackageSyntax } from "./tree/syntax.ts";
import { predef } from "./tree/type.ts";

/** The packages of the library that a program needs. */
export type LibrarySelection = {
  /** The names of the packages that can be used unchanged, in dependency order. */
  readonly unchangedNames: readonly string[];
  /** Packages to recompile, because they depend on one that the program replaces. */
  readonly packagesToRecompile: readonly PackageSyntax[];
};

/**
 * Selects Predef and the library packages that the user's packages import, transitively. A user package replaces a
 * library package of the same name. `unparsedNames` lists the packages that did not parse.
 */
export function selectLibrary(
  userPackages: readonly PackageSyntax[],
  unparsedNames: readonly string[],
): LibrarySelection {
  const declared = [...userPackages.map(({ name }) => name.text), ...unparsedNames];
  const replaced = new Set(declared.filter((name) => !isReservedPackage(name)));
  const requested = [predef, ...declared, ...userPackages.flatMap(getImportNames)];
  const needed = sortByImports(requested, replaced);
  const unchangedNames: string[] = [];
  const changed = new Set(replaced);
  for (const name of needed) {
    if (getLibraryImports(name).some((each) => changed.has(each))) changed.add(name);
    else unchangedNames.push(name);
  }
  const isChanged = (name: string) => changed.has(name);
  return { unchangedNames, packagesToRecompile: needed.filter(isChanged).map(parseLibraryPackage) };
}

/** Returns whether a package cannot be replaced, because the evaluator and the solver rely on its types. */
export function isReservedPackage(name: string): boolean {
  return name === predef || name.startsWith("Yichus/");
}

function getImportNames({ imports }: PackageSyntax): readonly string[] {
  return imports.map((each) => each.package.text);
}

/** Returns the named library packages and their imports in dependency order, except replaced ones. */
function sortByImports(names: readonly string[], replaced: ReadonlySet<string>): readonly string[] {
  const sortedNames = new Set<string>();
  const visit = (name: string): void => {
    if (sortedNames.has(name) || replaced.has(name) || !getSourcesByName().has(name)) return;
    for (const each of getLibraryImports(name)) visit(each);
    sortedNames.add(name);
  };
  for (const name of [...names].sort()) visit(name);
  return [...sortedNames];
}

let cachedSourcesByName: ReadonlyMap<string, Source> | undefined;

function getSourcesByName(): ReadonlyMap<string, Source> {
  cachedSourcesByName ??= new Map(
    librarySources.map((source) => [scanPackageName(source) ?? source.path, source]),
  );
  return cachedSourcesByName;
}

/** Returns the names of all packages of the library. */
export function getLibraryPackageNames(): readonly string[] {
  return [...getSourcesByName().keys()];
}

export function getLibrarySource(name: string): Source {
  const source = getSourcesByName().get(name);
  if (source === undefined) throw new Error(`the library has no ${name}`);
  return source;
}

/** Returns a library package's imports by scanning its text, which is much cheaper than parsing. */
export function getLibraryImports(name: string): readonly string[] {
  const importNames = scanImports(getLibrarySource(name).text);
  return name === predef ? importNames : [predef, ...importNames];
}

export function parseLibraryPackage(name: string): PackageSyntax {
  const source = getLibrarySource(name);
  const phase = parse(source);
  if (!phase.ok) throw new Error(`${source.path} does not parse`);
  return phase.output;
}

/** Returns the name that a file seems to declare, even if it does not parse. */
export function scanPackageName({ text }: Source): string | undefined {
  return /^package[ \t]+([\w/]+)/m.exec(text)?.[1];
}

/** Returns the packages that a text seems to import, even if it does not parse. */
export function scanImports(text: string): readonly string[] {
  return [...text.matchAll(/^from[ \t]+([\w/]+)[ \t]+import\b/gm)].flatMap(([, it]) => it ?? []);
}
