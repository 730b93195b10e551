import type { Compilation } from "../compile.ts";
import { libraryNames } from "../library-selection.ts";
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
  /** Its type; empty for a type, a word of the language and a local name. */
  readonly type: string;
  /** The package to import it from, where it is not known in the file yet; else null. */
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
): { readonly replaces: Region; readonly items: readonly Completion[] } {
  const start = wordStart(text, offset);
  const word = text.slice(start, offset);
  const found = new Map<string, Completion>();
  for (const item of candidates(compilation, path, text.slice(0, start))) {
    const key = `${item.name} ${item.from ?? ""}`;
    const isKnown = found.has(`${item.name} `);
    if (item.name.startsWith(word) && !isKnown && !found.has(key)) found.set(key, item);
  }
  return { replaces: { start, end: offset }, items: [...found.values()] };
}

function wordStart(text: string, offset: number): number {
  let start = offset;
  while (start > 0 && /\w/.test(text.charAt(start - 1))) start -= 1;
  return start;
}

function* candidates(compilation: Compilation, path: string, before: string): Iterable<Completion> {
  yield* localNames(before);
  const own = compilation.typed.get(path)?.checked;
  const packages = new Map(compilation.packages.map((it) => [it.resolved.name, it]));
  if (own !== undefined) {
    yield* defined(own);
    yield* imported(own, packages);
  }
  yield* exported(packages.get(predef) ?? loadLibraryPackage(predef), null);
  for (const name of keywords) yield { name, kind: "keyword", type: "", from: null };
  const others = new Set([...packages.keys(), ...libraryNames()]);
  for (const name of others) {
    if (name === own?.resolved.name || name === predef) continue;
    yield* exported(packages.get(name) ?? loadLibraryPackage(name), name);
  }
}

function* imported(
  { resolved }: CheckedPackage,
  packages: ReadonlyMap<string, CheckedPackage>,
): Iterable<Completion> {
  for (const { package: owner, name, local } of resolved.imports) {
    const from = packages.get(owner);
    if (from === undefined) continue;
    for (const it of exported(from, null)) if (it.name === name) yield { ...it, name: local };
  }
}

/**
 * Yields words between the last line at the left edge and the offset: parameters and bindings are among
 * them.
 */
function* localNames(before: string): Iterable<Completion> {
  const lines = before.split("\n");
  const first = lines.findLastIndex((line) => /^[a-z]/.test(line));
  const names = lines
    .slice(Math.max(first, 0))
    .join("\n")
    .matchAll(/(?<![\w./])([a-z]\w*)(?=\s*(?:[,:)=\]]|<-|->|$))/gm);
  for (const [, name = ""] of names) {
    if (!keywords.includes(name)) yield { name, kind: "local", type: "", from: null };
  }
}

function* defined({ resolved, valueTypes }: CheckedPackage): Iterable<Completion> {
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

function* exported(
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

/** Returns where to insert which text, so that a name of a package is imported. */
export function createImportEdit(
  text: string,
  { name, from }: { readonly name: string; readonly from: string },
): { readonly at: number; readonly text: string } {
  const escaped = from.replaceAll("/", "\\/");
  const line = new RegExp(`^from[ \\t]+${escaped}[ \\t]+import[ \\t]+(?!\\()[^\\n#]*`, "m").exec(
    text,
  );
  if (line !== null) {
    const written = line[0].trimEnd();
    return { at: line.index + written.length, text: `${written.endsWith(",") ? "" : ","} ${name}` };
  }
  const lists = new RegExp(`^from[ \\t]+${escaped}[ \\t]+import[ \\t]+\\(`, "m").exec(text);
  if (lists !== null) return { at: lists.index + lists[0].length, text: `${name}, ` };
  const imports = [...text.matchAll(/^from[ \t]+[\w/]+[ \t]+import\b[^\n]*\n/gm)];
  const first = imports[0];
  if (first !== undefined) return { at: first.index, text: `from ${from} import ${name}\n` };
  const header = /^package[^\n]*\n?/m.exec(text);
  const at = header === null ? 0 : header.index + header[0].length;
  return { at, text: `\nfrom ${from} import ${name}\n` };
}
