import { librarySources } from "./library/sources.ts";
import { parse } from "./parse/parse.ts";
import type { Source } from "./tree/source.ts";
import type { PackageSyntax } from "./tree/syntax.ts";
import { predef } from "./tree/type.ts";

/** The packages of the library that a program needs. */
export type LibrarySelection = {
  /** Names, imports first: packages that are the same for every program. */
  readonly asShipped: readonly string[];
  /** Packages to compile anew, because they depend on one that the program replaces. */
  readonly changed: readonly PackageSyntax[];
};

/**
 * Selects Predef and the library packages that `given` imports, transitively. A program's own package
 * replaces a library package of the same name. `unread` names the packages that did not parse.
 */
export function librarySelection(
  given: readonly PackageSyntax[],
  unread: readonly string[],
): LibrarySelection {
  const declared = [...given.map(({ name }) => name.text), ...unread];
  const replaced = new Set(declared.filter((name) => !isFixed(name)));
  const wanted = [predef, ...declared, ...given.flatMap(imported)];
  const needed = importsFirst(wanted, replaced);
  const asShipped: string[] = [];
  const changed = new Set(replaced);
  for (const name of needed) {
    if (libraryImports(name).some((each) => changed.has(each))) changed.add(name);
    else asShipped.push(name);
  }
  const isChanged = (name: string) => changed.has(name);
  return { asShipped, changed: needed.filter(isChanged).map(parsedLibrary) };
}

/** Tells whether a package cannot be replaced, because the evaluator and the solver rely on its types. */
export function isFixed(name: string): boolean {
  return name === predef || name.startsWith("Yichus/");
}

function imported({ imports }: PackageSyntax): readonly string[] {
  return imports.map((each) => each.package.text);
}

/** Returns the named library packages and their imports in dependency order, except replaced ones. */
function importsFirst(names: readonly string[], replaced: ReadonlySet<string>): readonly string[] {
  const found = new Set<string>();
  const visit = (name: string): void => {
    if (found.has(name) || replaced.has(name) || !sourcesByName().has(name)) return;
    for (const each of libraryImports(name)) visit(each);
    found.add(name);
  };
  for (const name of [...names].sort()) visit(name);
  return [...found];
}

let byName: ReadonlyMap<string, Source> | undefined;

function sourcesByName(): ReadonlyMap<string, Source> {
  byName ??= new Map(librarySources.map((source) => [declaredName(source) ?? source.path, source]));
  return byName;
}

/** Returns the names of all packages of the library. */
export function libraryNames(): readonly string[] {
  return [...sourcesByName().keys()];
}

export function librarySource(name: string): Source {
  const source = sourcesByName().get(name);
  if (source === undefined) throw new Error(`the library has no ${name}`);
  return source;
}

/** Returns a library package's imports by scanning its text, which is much cheaper than parsing. */
export function libraryImports(name: string): readonly string[] {
  const named = importsIn(librarySource(name).text);
  return name === predef ? named : [predef, ...named];
}

export function parsedLibrary(name: string): PackageSyntax {
  const source = librarySource(name);
  const phase = parse(source);
  if (!phase.ok) throw new Error(`${source.path} does not parse`);
  return phase.product;
}

/** Returns the name that a file seems to declare, even if it does not parse. */
export function declaredName({ text }: Source): string | undefined {
  return /^package[ \t]+([\w/]+)/m.exec(text)?.[1];
}

/** Returns the packages that a text seems to import, even if it does not parse. */
export function importsIn(text: string): readonly string[] {
  return [...text.matchAll(/^from[ \t]+([\w/]+)[ \t]+import\b/gm)].flatMap(([, it]) => it ?? []);
}
