import { readFileSync, statSync } from "node:fs";
import path from "node:path";
import { getAttribute, getText, type HtmlToken, tokenizeHtml } from "../audit/standalone/html.ts";
import { isNumber, splitSource, splitWords } from "../audit/standalone/words.ts";
import { inRoot } from "../project.ts";
import type { Origin, Passage } from "./marked-passages.ts";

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

/** The index keeps the comparison of a long page from scanning it once per line. */
type IndexedPage = Page & {
  readonly words: readonly string[];
  readonly positions: ReadonlyMap<string, readonly number[]>;
  /** The passages, without their figures, that the page is known to lack. */
  readonly absentPatterns: Set<string>;
};

/** A source page. An output need not be part of the site, so only a page that is built from it is compared. */
type SourceText = {
  readonly name: string;
  readonly text: string;
  readonly passages: readonly Passage[];
  readonly isOutput?: boolean;
};

/** `own` are the pages that appear to be built from the source. */
type Source = {
  readonly name: string;
  readonly time: number;
  readonly own: readonly IndexedPage[];
};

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
    if (certain.length === 0) return found.slice(0, 1);
    return isOutput ? certain.slice(0, 1) : certain;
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

function findOwnPages(
  name: string,
  source: string,
  pages: readonly Page[],
): readonly IndexedPage[] {
  const words = splitSource(source.replaceAll(/\{\/\*.*?\*\/\}/g, " "));
  const isIndex = /^(?:_?index|readme)\./i.test(path.basename(name));
  return pages
    .filter(({ route }) => (route === "" ? isIndex : toRoute(name).endsWith(route)))
    .map(indexPage)
    .filter((page) => hasMostWords(page, words))
    .toSorted((one, other) => other.route.length - one.route.length)
    .slice(0, 1);
}

function indexPage(page: Page): IndexedPage {
  const words = page.text.trim().split(" ");
  const positions = new Map<string, number[]>();
  for (const [at, word] of words.entries()) {
    const list = positions.get(word) ?? [];
    positions.set(word, list);
    list.push(at);
  }
  return { ...page, words, positions, absentPatterns: new Set() };
}

function hasMostWords({ positions }: IndexedPage, all: readonly string[]): boolean {
  const words = all.filter((word) => !isNumber(word));
  return words.filter((word) => positions.has(word)).length >= words.length * sharedWordsMin;
}

function checkPassage(
  passage: Passage,
  source: Source,
  pages: readonly Page[],
): OldPassage | undefined {
  const { marker, words } = passage;
  const context = words.filter((word) => word.marker === undefined);
  const searched = context.length < contextWordsMin ? [] : selectPages(context, source, pages);
  const isShown = searched.some(
    (page) => findPassage(words, page, { isExact: true }) !== undefined,
  );
  // A block that lost its last rows is still part of the old one.
  if (isShown && marker.pointer !== undefined) return undefined;
  const changed = isShown ? undefined : findChangedWord(passage, source, searched);
  if (changed !== undefined) return changed;
  const isOlder = pages.every(({ time }) => time < source.time);
  const page = source.own.find((each) =>
    hasMostWords(
      each,
      words.map(({ text }) => text),
    ),
  );
  const absent = words.find((word) => word.marker !== undefined && !page?.positions.has(word.text));
  if (page !== undefined && absent?.marker !== undefined) {
    const message = `${describeWord(absent.text, absent.marker, source)}; the page ${isOlder ? "is older and " : ""}lacks it`;
    return { id: absent.marker.id, file: page.file, message, isCertain: isOlder };
  }
  if (!isOlder) return undefined;
  const message = "this file changed after the site was built, so a page may show an old figure";
  return { id: marker.id, file: inRoot(source.name), message, isCertain: false };
}

/** Returns the pages that may have a passage with these words. */
function selectPages(
  context: Passage["words"],
  { own }: Source,
  pages: readonly Page[],
): readonly IndexedPage[] {
  if (own.length > 0) return own;
  return pages
    .filter(({ text }) => context.every((word) => text.includes(` ${word.text} `)))
    .map(indexPage);
}

/**
 * Returns where a page has a passage, with any figures unless `isExact`. The search starts from the rarest word, which
 * distinguishes lines that differ only in their figures.
 */
function findPassage(
  words: Passage["words"],
  page: IndexedPage,
  { isExact }: { readonly isExact: boolean },
): number | undefined {
  const fitsAt = (start: number) =>
    words.every(({ text, marker }, at) => {
      const other = page.words[start + at];
      if (isExact || other === undefined || marker === undefined) return other === text;
      return isNumber(other) === isNumber(text);
    });
  const anchors = words
    .map(({ text, marker }, at) => ({ at, marker, positions: page.positions.get(text) ?? [] }))
    .toSorted((one, other) => one.positions.length - other.positions.length);
  for (const { at, marker, positions } of anchors) {
    const position = positions.find((each) => fitsAt(each - at));
    if (position !== undefined) return position - at;
    // Every match has this word.
    if (isExact || marker === undefined) break;
  }
  return undefined;
}

/** Finds a page that has the passage with another figure. */
function findChangedWord(
  { words }: Passage,
  source: Source,
  pages: readonly IndexedPage[],
): OldPassage | undefined {
  const pattern = words
    .map(({ text, marker }) => (marker ? `<${isNumber(text)}>` : text))
    .join(" ");
  for (const page of pages.filter(({ absentPatterns }) => !absentPatterns.has(pattern))) {
    const { file, time, words: shown } = page;
    const start = findPassage(words, page, { isExact: false });
    if (start === undefined) {
      page.absentPatterns.add(pattern);
      continue;
    }
    const at = words.findIndex((word, offset) => word.text !== shown[start + offset]);
    const word = words[at];
    if (word?.marker === undefined) continue;
    const message = `${describeWord(word.text, word.marker, source)}; the page says ${shown[start + at]}`;
    // A newer page may have the same sentence from another source, if this one is a draft.
    const isCertain =
      time < source.time || (source.own.length > 0 && !page.positions.has(word.text));
    return { id: word.marker.id, file, message, isCertain };
  }
  return undefined;
}

function describeWord(text: string, { id, file, pointer, line }: Origin, { name }: Source): string {
  return `${id} ${file}${pointer === undefined ? "" : ` ${pointer}`} has ${text} (${name}:${line})`;
}
