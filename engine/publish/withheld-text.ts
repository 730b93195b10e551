import { decodeText } from "@receipts/formats/tables/decode-text.ts";
import { isTableName } from "../results/result-value.ts";
import { decodedBytesMax } from "./packed-files.ts";

// A build can turn a withheld file into a script, a table or a search index. Its words then keep their order, whatever
// syntax surrounds them, so this compares sequences of words and skips all words that no withheld file has.

/** `isCertain` is false if the match is short enough to be a coincidence. */
export type TextMatch = { readonly name: string; readonly isCertain: boolean };

type WantedFile = { readonly name: string; readonly phrases: ReadonlySet<string> };

/** Only the start of a withheld file is searched for. */
const sampledWordsMax = 1000;

/** A phrase has this many words, or all words of a shorter file. */
const phraseWordsMax = 6;

/** A shorter phrase, such as `2 3 4 5 6 7`, occurs by chance. */
const phraseLengthMin = 17;

const suspectPhrasesMin = 5;
const certainPhrasesMin = 20;

const wordPattern = /(?<number>\d*\.?\d+(?:e[+-]?\d+)?)|\\[nrt]|\p{L}+/gu;

/** Escapes, and the booleans, which a minifier writes as `!0` and `!1`. */
const ignoredWord = /^(?:\\.|true|false|0|1)$/;

/** Returns a function that finds the text of a withheld file. A phrase counts only if no public file has one of its words. */
export function createTextFinder(
  withheld: ReadonlyMap<string, Buffer>,
  publicFiles: readonly Buffer[],
): (text: string) => TextMatch | undefined {
  const samples = [...withheld].map(([name, bytes]) => readSample(name, bytes));
  const vocabulary = new Set(samples.flatMap(({ words }) => words));
  // A conversion to JSON repeats the headings of a table in every row.
  for (const word of samples.flatMap(({ headings }) => headings)) vocabulary.delete(word);
  const privateWords = new Set(vocabulary);
  for (const bytes of vocabulary.size > 0 ? publicFiles : [])
    for (const word of readWords(bytes.toString("utf8", 0, decodedBytesMax)))
      privateWords.delete(word);
  const wanted = samples.map(({ name, words }) => {
    const known = words.filter((word) => vocabulary.has(word));
    const size = Math.min(known.length, phraseWordsMax);
    const phrases = [...readPhrases(known, size)].filter(
      (phrase) =>
        phrase.length >= phraseLengthMin && phrase.split(" ").some((it) => privateWords.has(it)),
    );
    return { name, size, phrases: new Set(size < 3 ? [] : phrases) };
  });
  const sizes = new Set(wanted.flatMap(({ size, phrases }) => (phrases.size > 0 ? size : [])));
  const owners = new Map(wanted.flatMap((file) => [...file.phrases].map((it) => [it, file])));
  if (owners.size === 0) return () => undefined;
  return (text) => {
    const words: string[] = [];
    for (const word of readWords(text)) if (vocabulary.has(word)) words.push(word);
    const found = new Set([...sizes].flatMap((size) => listKnownPhrases(words, size, owners)));
    const files = new Set([...found].flatMap((phrase) => owners.get(phrase) ?? []));
    const matches = [...files].flatMap((file) => rateMatch(file, found) ?? []);
    return matches.find(({ isCertain }) => isCertain) ?? matches[0];
  };
}

function listKnownPhrases(
  words: readonly string[],
  size: number,
  known: ReadonlyMap<string, WantedFile>,
): readonly string[] {
  const phrases: string[] = [];
  for (const phrase of readPhrases(words, size)) if (known.has(phrase)) phrases.push(phrase);
  return phrases;
}

function rateMatch(
  { name, phrases }: WantedFile,
  found: ReadonlySet<string>,
): TextMatch | undefined {
  const count = [...phrases].filter((phrase) => found.has(phrase)).length;
  if (count < Math.min(suspectPhrasesMin, phrases.size)) return undefined;
  return { name, isCertain: count >= Math.max(certainPhrasesMin, phrases.size / 2) };
}

function readSample(name: string, bytes: Buffer) {
  const decoded = decodeText(bytes);
  // The ASCII words and numbers of an unknown encoding can still be found.
  const content = decoded.ok ? decoded.value.text : bytes.toString();
  // An export can pad text with NUL, but a binary file has other control characters too.
  const isBinary = content.includes("\0") && /[^\P{Cc}\s\0]/u.test(content);
  const text = isBinary ? "" : content;
  const words: string[] = [];
  for (const word of readWords(text)) if (words.push(word) === sampledWordsMax) break;
  const headings = isTableName(name) ? [...readWords(/^.*/.exec(text)?.[0] ?? "")] : [];
  return { name, words, headings };
}

/** Yields the words of a text. Numbers get one spelling, because a minifier writes 52000 as `52e3`. */
function* readWords(text: string): Generator<string> {
  for (const match of text.matchAll(wordPattern)) {
    const word = match.groups?.["number"] === undefined ? match[0] : String(Number(match[0]));
    if (!ignoredWord.test(word)) yield word;
  }
}

function* readPhrases(words: readonly string[], size: number): Generator<string> {
  for (let start = 0; start + size <= words.length; start += 1)
    yield words.slice(start, start + size).join(" ");
}
