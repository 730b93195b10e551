import { memoizeByName } from "../memoize-by-name.ts";

// Recognizes private data in a file's name, also after a script has made a slug of it.

/** A shorter word can occur in the data by chance. */
const wordLengthMin = 4;

/** The letters that a slug replaces, and that Unicode does not decompose. */
const plainLetters: Readonly<Record<string, string>> = {
  ß: "ss",
  æ: "ae",
  ø: "o",
  ł: "l",
  đ: "d",
  ı: "i",
};

/** For each word, a name that contains it. `starts` has every prefix of those words. */
type Index = { readonly names: ReadonlyMap<string, string>; readonly starts: ReadonlySet<string> };

/**
 * Returns a function that finds one of the names with a word that a private text has, and the `known` text does not. Its
 * time does not grow with the number of names.
 */
export function createNameFinder(
  names: readonly string[],
  known: string,
): (text: string) => string | undefined {
  const stems = names.map((name) => [name, name.replace(/\.\w+$/, "")] as const);
  const index = (listWords: (stem: string) => readonly string[]) =>
    new Map(stems.flatMap(([name, stem]) => listWords(stem).map((word) => [word, name] as const)));
  const isKnown = memoizeByName((word) => known.includes(word));
  const words = toIndex(
    index((stem) =>
      (stem.match(/\p{L}[\p{L}\p{N}]{3,}|\d{5,}/gu) ?? []).filter((it) => !isKnown(it)),
    ),
  );
  const slugNames = index((stem) => listSlugs(stem, isKnown));
  for (const slug of [...findSlugs(known, toIndex(slugNames))]) slugNames.delete(slug);
  const slugs = toIndex(slugNames);
  return (text) => {
    const rows = withoutHeader(text);
    const [word] = findWords(rows, words);
    if (word !== undefined) return words.names.get(word);
    const [slug] = findSlugs(rows, slugs);
    return slug && slugs.names.get(slug);
  };
}

function toIndex(names: Index["names"]): Index {
  const starts = [...names.keys()].flatMap((word) =>
    Array.from({ length: word.length }, (_, at) => word.slice(0, at + 1)),
  );
  return { names, starts: new Set(starts) };
}

/** Yields the indexed words that a text has, also inside longer ones. */
function* findWords(text: string, { names, starts }: Index): Generator<string> {
  if (names.size === 0) return;
  const firstUnits = new Set(names.keys().map((word) => word.charCodeAt(0)));
  for (let start = 0; start < text.length; start += 1) {
    if (!firstUnits.has(text.charCodeAt(start))) continue;
    for (let end = start + wordLengthMin; end <= text.length; end += 1) {
      const part = text.slice(start, end);
      if (!starts.has(part)) break;
      if (names.has(part)) yield part;
    }
  }
}

/** Yields the indexed slugs that whole words of a text give, alone or joined with their neighbors as in `O'Brien`. */
function* findSlugs(text: string, { names, starts }: Index): Generator<string> {
  if (names.size === 0) return;
  let open: readonly string[] = [];
  for (const [, word = "", joint] of fold(text).matchAll(/(\p{L}+)([ _.'’-](?=\p{L}))?/gu)) {
    if (open.length === 0 && !starts.has(word)) continue;
    const joined = [word, ...open.map((start) => start + word)].filter((it) => starts.has(it));
    yield* joined.filter((slug) => names.has(slug));
    open = joint === undefined ? [] : joined;
  }
}

/** Lists the folded words of a name, and each pair of them, because the parts of `li-wu` are too short alone. */
function listSlugs(stem: string, isKnown: (word: string) => boolean): readonly string[] {
  const words = stem.match(/[\p{L}\p{M}]+/gu) ?? [];
  const pairs = words.slice(1).map((word, at) => `${words[at]}${word}`);
  return [...words, ...pairs]
    .filter((word) => !isKnown(word))
    .map(fold)
    .filter((word) => /^\p{L}+$/u.test(word) && word.length >= wordLengthMin);
}

/** Drops a table's column names, after which results are often named: a first line without digits, above rows with some. */
function withoutHeader(text: string): string {
  const rows = text.replace(/^[^\d\n,;\t]*[,;\t][^\d\n]*\n/, "");
  return /^.*\d/.test(rows) ? rows : text;
}

function fold(text: string): string {
  return text
    .normalize("NFKD")
    .toLowerCase()
    .replaceAll(/\p{M}/gu, "")
    .replaceAll(/[ßæøłđı]/g, (letter) => plainLetters[letter] ?? letter);
}
