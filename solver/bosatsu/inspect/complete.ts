import type { Compilation } from "../compile.ts";
import { getLibraryPackageNames } from "../library-selection.ts";
import { contextualWords, reservedWords } from "../parse/keyword.ts";
import { formatType } from "../report/type-text.ts";
import { loadLibraryPackage } from "../shipped-library.ts";
import type { CheckedPackage } from "../tree/checked.ts";
import type { Region } from "../tree/source.ts";
import { predef } from "../tree/type.ts";

/** A name that could be inserted at an offset. */
export type Completion = {
  readonly name: string;
  readonly kind: "value" | "constructor" | "type" | "local" | "keyword";
  /** The formatted type. Empty for types, keywords and local names. */
  readonly type: string;
  /** The package to import the name from, or null if it is already in scope. */
  readonly from: string | null;
};

const keywords: readonly string[] = [...reservedWords, ...contextualWords].sort();

/**
 * Returns the names that start with the text before the offset, nearest first: local names, the file's definitions and
 * imports, Predef, then other packages' exports. The text may be newer than the compilation and may not parse, since
 * completion is requested mid-word.
 */
export function findCompletions(
  compilation: Compilation,
  { path, text, offset }: { readonly path: string; readonly text: string; readonly offset: number },
): { readonly replacedRegion: Region; readonly items: readonly Completion[] } {
  const start = findWordStart(text, offset);
  const word = text.slice(start, offset);
  const completions = new Map<string, Completion>();
  for (const item of listCandidates(compilation, path, text.slice(0, start))) {
    const key = `${item.name} ${item.from ?? ""}`;
    const isInScope = completions.has(`${item.name} `);
    if (item.name.startsWith(word) && !isInScope && !completions.has(key))
      completions.set(key, item);
  }
  return { replacedRegion: { start, end: offset }, items: [...completions.values()] };
}

function findWordStart(text: string, offset: number): number {
  let start = offset;
  while (start > 0 && /\w/.test(text.charAt(start - 1))) start -= 1;
  return start;
}

function* listCandidates(
  compilation: Compilation,
  path: string,
  textBeforeCursor: string,
): Iterable<Completion> {
  yield* listLocalNames(textBeforeCursor);
  const currentPackage = compilation.typedFiles.get(path)?.checked;
  const packages = new Map(compilation.packages.map((it) => [it.resolved.name, it]));
  if (currentPackage !== undefined) {
    yield* listDefinedNames(currentPackage);
    yield* listImportedNames(currentPackage, packages);
  }
  yield* listExportedNames(packages.get(predef) ?? loadLibraryPackage(predef), null);
  for (const name of keywords) yield { name, kind: "keyword", type: "", from: null };
  const others = new Set([...packages.keys(), ...getLibraryPackageNames()]);
  for (const name of others) {
    if (name === currentPackage?.resolved.name || name === predef) continue;
    yield* listExportedNames(packages.get(name) ?? loadLibraryPackage(name), name);
  }
}

function* listImportedNames(
  { resolved }: CheckedPackage,
  packages: ReadonlyMap<string, CheckedPackage>,
): Iterable<Completion> {
  for (const { package: owner, name, local } of resolved.imports) {
    const from = packages.get(owner);
    if (from === undefined) continue;
    for (const it of listExportedNames(from, null))
      if (it.name === name) yield { ...it, name: local };
  }
}

/** Yields likely parameters and bindings, by scanning the text from the last unindented line up to the cursor. */
function* listLocalNames(textBeforeCursor: string): Iterable<Completion> {
  const lines = textBeforeCursor.split("\n");
  const first = lines.findLastIndex((line) => /^[a-z]/.test(line));
  const names = lines
    .slice(Math.max(first, 0))
    .join("\n")
    .matchAll(/(?<![\w./])([a-z]\w*)(?=\s*(?:[,:)=\]]|<-|->|$))/gm);
  for (const [, name = ""] of names) {
    if (!keywords.includes(name)) yield { name, kind: "local", type: "", from: null };
  }
}

function* listDefinedNames({ resolved, valueTypes }: CheckedPackage): Iterable<Completion> {
  for (const value of resolved.values) {
    const name = value.tag === "value" ? value.written : value.name;
    const type = valueTypes.get(value.name);
    if (name !== undefined) {
      yield { name, kind: "value", type: type === undefined ? "" : formatType(type), from: null };
    }
  }
  for (const { name, body } of resolved.types) {
    yield { name, kind: "type", type: "", from: null };
    for (const each of body.tag === "data" ? body.constructors : []) {
      yield { name: each.name, kind: "constructor", type: "", from: null };
    }
  }
}

function* listExportedNames(
  { resolved, valueTypes }: CheckedPackage,
  from: string | null,
): Iterable<Completion> {
  for (const item of resolved.exports) {
    if (item.tag === "value") {
      const type = valueTypes.get(item.global);
      yield {
        name: item.name,
        kind: "value",
        type: type === undefined ? "" : formatType(type),
        from,
      };
      continue;
    }
    yield { name: item.name, kind: "type", type: "", from };
    const body = resolved.types.find(({ name }) => name === item.name)?.body;
    for (const each of item.constructors && body?.tag === "data" ? body.constructors : []) {
      yield { name: each.name, kind: "constructor", type: "", from };
    }
  }
}

/** Returns the text to insert, and its offset, to import a name from a package. */
export function createImportEdit(
  text: string,
  { name, from }: { readonly name: string; readonly from: string },
): { readonly offset: number; readonly text: string } {
  const escaped = from.replaceAll("/", "\\/");
  const line = new RegExp(`^from[ \\t]+${escaped}[ \\t]+import[ \\t]+(?!\\()[^\\n#]*`, "m").exec(
    text,
  );
  if (line !== null) {
    const importText = line[0].trimEnd();
    return {
      offset: line.index + importText.length,
      text: `${importText.endsWith(",") ? "" : ","} ${name}`,
    };
  }
  const parenthesizedImport = new RegExp(`^from[ \\t]+${escaped}[ \\t]+import[ \\t]+\\(`, "m").exec(
    text,
  );
  if (parenthesizedImport !== null)
    return { offset: parenthesizedImport.index + parenthesizedImport[0].length, text: `${name}, ` };
  const imports = [...text.matchAll(/^from[ \t]+[\w/]+[ \t]+import\b[^\n]*\n/gm)];
  const first = imports[0];
  if (first !== undefined) return { offset: first.index, text: `from ${from} import ${name}\n` };
  const header = /^package[^\n]*\n?/m.exec(text);
  const offset = header === null ? 0 : header.index + header[0].length;
  return { offset, text: `\nfrom ${from} import ${name}\n` };
}
