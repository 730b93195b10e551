import { readFileSync, statSync } from "node:fs";
import path from "node:path";
import { getAttribute, getText, type HtmlToken, tokenizeHtml } from "../audit/standalone/html.ts";
import { inRoot } from "../project.ts";
import { isNumber, type Origin, type Passage, splitSource, splitWords } from "./marked-passages.ts";

// Some generators drop the comments of markers. The sources are known to be current, so this looks for their text in
// the built pages.

type OldPassage = {
  readonly id: string;
  readonly file: string;
  readonly message: string;
  readonly isCertain: boolean;
};

/** `text` is the words with a space on both sides of each. */
type Page = {
  readonly file: string;
  readonly route: string;
  readonly text: string;
  readonly time: number;
};

/** A source page. An output need not be part of the site, so only a page that is built from it is compared. */
type SourceText = {
  readonly name: string;
  readonly text: string;
  readonly passages: readonly Passage[];
  readonly isOutput?: boolean;
};

/** `own` are the pages that appear to be built from the source. */
type Source = { readonly name: string; readonly time: number; readonly own: readonly Page[] };

/** With fewer words around its figures, a passage could match other text by chance. */
const contextWordsMin = 3;

/** A page with the name of a source counts as built from it if it has this share of the source's words. */
const sharedWordsMin = 0.6;

/** Finds the marked passages of some sources that the pages of the site at `top` do not show as they are now. */
export function findOldPassages(
  top: string,
  files: readonly string[],
  sources: readonly SourceText[],
): readonly OldPassage[] {
  const marked = sources.filter(({ passages }) => passages.length > 0);
  const pages = marked.length === 0 ? [] : files.flatMap((file) => readPage(top, file) ?? []);
  return marked.flatMap(({ name, text, passages, isOutput }) => {
    const own = findOwnPages(name, text, pages);
    if (isOutput && own.length === 0) return [];
    const source = { name, own, time: statSync(inRoot(name)).mtimeMs };
    const found = passages.flatMap(
      (passage) => checkPassage(passage, source, own.length > 0 ? own : pages) ?? [],
    );
    const certain = found.filter(({ isCertain }) => isCertain);
    return certain.length > 0 ? certain : found.slice(0, 1);
  });
}

/** Returns undefined for a page of a frozen version, which has the same sentences with earlier figures. */
function readPage(top: string, file: string): Page | undefined {
  const tokens = tokenizeHtml(readFileSync(file, "utf8"));
  const version = findDocusaurusVersion(tokens);
  if (version !== undefined && version !== "current") return undefined;
  const words = splitWords(getText(tokens, " "));
  const route = toRoute(path.relative(top, file));
  return {
    file,
    // Once a version is frozen, Docusaurus serves the current one below /next.
    route: version === undefined ? route : route.replace(/\/next(?=\/|$)/, ""),
    text: ` ${words.join(" ")} `,
    time: statSync(file).mtimeMs,
  };
}

function findDocusaurusVersion(tokens: readonly HtmlToken[]): string | undefined {
  const meta = tokens
    .filter((token) => token.kind === "tag")
    .find((tag) => tag.name === "meta" && getAttribute(tag, "name") === "docusaurus_version");
  return meta && getAttribute(meta, "content");
}

/** Returns `/a` for each of `a.md`, `a/index.md` and `a/index.html`. */
function toRoute(name: string): string {
  return `/${name}`.toLowerCase().replace(/(?:\/(?:_?index|readme))?\.\w+$/, "");
}

function findOwnPages(name: string, source: string, pages: readonly Page[]): readonly Page[] {
  const words = splitSource(source.replaceAll(/\{\/\*.*?\*\/\}/g, " "));
  const isIndex = /^(?:_?index|readme)\./i.test(path.basename(name));
  return pages
    .filter(({ route }) => (route === "" ? isIndex : toRoute(name).endsWith(route)))
    .filter((page) => hasMostWords(page, words))
    .toSorted((one, other) => other.route.length - one.route.length)
    .slice(0, 1);
}

function hasMostWords({ text }: Page, all: readonly string[]): boolean {
  const words = all.filter((word) => !isNumber(word));
  return words.filter((word) => text.includes(` ${word} `)).length >= words.length * sharedWordsMin;
}

function checkPassage(
  passage: Passage,
  source: Source,
  pages: readonly Page[],
): OldPassage | undefined {
  const { marker, words } = passage;
  const current = ` ${words.map(({ text }) => text).join(" ")} `;
  const isShown = pages.some(({ text }) => text.includes(current));
  const hasContext = words.filter((word) => word.marker === undefined).length >= contextWordsMin;
  // A block that lost its last rows is still part of the old one.
  if (isShown && hasContext && marker.pointer !== undefined) return undefined;
  const changed = isShown || !hasContext ? undefined : findChangedWord(passage, source, pages);
  if (changed !== undefined) return changed;
  const isOlder = pages.every(({ time }) => time < source.time);
  const page = source.own.find((each) => hasMostWords(each, splitWords(current)));
  const absent = words.find(
    (word) => word.marker !== undefined && !page?.text.includes(` ${word.text} `),
  );
  if (page !== undefined && absent?.marker !== undefined) {
    const message = `${describeWord(absent.text, absent.marker, source)}; the page ${isOlder ? "is older and " : ""}lacks it`;
    return { id: absent.marker.id, file: page.file, message, isCertain: isOlder };
  }
  if (!isOlder) return undefined;
  const message = "this file changed after the site was built, so a page may show an old figure";
  return { id: marker.id, file: inRoot(source.name), message, isCertain: false };
}

/** Finds a page that has the passage with another figure. */
function findChangedWord(
  { words }: Passage,
  source: Source,
  pages: readonly Page[],
): OldPassage | undefined {
  for (const { file, text, time } of pages) {
    const shown = text.trim().split(" ");
    const start = shown.findIndex((_, from) =>
      words.every((word, at) => {
        const other = shown[from + at];
        if (other === undefined || word.marker === undefined) return other === word.text;
        return isNumber(other) === isNumber(word.text);
      }),
    );
    const at = words.findIndex((word, offset) => word.text !== shown[start + offset]);
    const word = start === -1 ? undefined : words[at];
    if (word?.marker === undefined) continue;
    const message = `${describeWord(word.text, word.marker, source)}; the page says ${shown[start + at]}`;
    // A newer page may have the same sentence from another source, if this one is a draft.
    const isCertain =
      time < source.time || (source.own.length > 0 && !text.includes(` ${word.text} `));
    return { id: word.marker.id, file, message, isCertain };
  }
  return undefined;
}

function describeWord(text: string, { id, file, pointer, line }: Origin, { name }: Source): string {
  return `${id} ${file}${pointer === undefined ? "" : ` ${pointer}`} has ${text} (${name}:${line})`;
}
