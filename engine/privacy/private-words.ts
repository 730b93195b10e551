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

/** Returns a test for the names with a word that the private `text` has, and the `known` text does not. */
export function createNameTest(text: string, known: string): (name: string) => boolean {
  const [rows, foldedKnown] = [withoutHeader(text), fold(known)];
  // Folding a large text is slow, and most names have only known words.
  let foldedRows: string | undefined;
  const isCopied = memoizeByName((word) => !known.includes(word) && rows.includes(word));
  const isSlug = memoizeByName((word) => {
    const pattern = new RegExp(`(?<!\\p{L})${[...word].join("[ _.'’-]?")}(?!\\p{L})`, "u");
    if (pattern.test(foldedKnown)) return false;
    foldedRows ??= fold(rows);
    return pattern.test(foldedRows);
  });
  return (name) => {
    const stem = name.replace(/\.\w+$/, "");
    const words = stem.match(/\p{L}[\p{L}\p{N}]{3,}|\d{5,}/gu) ?? [];
    return words.some(isCopied) || listSlugs(stem, known).some(isSlug);
  };
}

/** Lists the folded words of a name, and each pair of them, because the parts of `li-wu` are too short alone. */
function listSlugs(stem: string, known: string): readonly string[] {
  const words = stem.match(/[\p{L}\p{M}]+/gu) ?? [];
  const pairs = words.slice(1).map((word, at) => `${words[at]}${word}`);
  return [...words, ...pairs]
    .filter((word) => !known.includes(word))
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
