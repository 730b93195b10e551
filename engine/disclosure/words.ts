// Splits a text into words and phrases that stay the same when the text is converted to another format.

const wordPattern = /(?<number>\d*\.?\d+(?:[eE][+-]?\d+)?)|\\[nrt]|\p{L}+/gu;

/** A phrase has this many words, or all words of a shorter file. */
export const phraseWordsMax = 6;

/** Escapes, and the booleans, which a minifier writes as `!0` and `!1`. */
const ignoredWord = /^(?:\\.|true|false|0|1)$/;

/** Yields the words of a text. Numbers get one spelling, because a minifier writes 52000 as `52e3`. */
export function* readWords(text: string): Generator<string> {
  for (const match of text.matchAll(wordPattern)) {
    const word = match.groups?.["number"] === undefined ? match[0] : String(Number(match[0]));
    if (!ignoredWord.test(word)) yield word;
  }
}

export function* readPhrases(words: readonly string[], size: number): Generator<string> {
  for (let start = 0; start + size <= words.length; start += 1)
    yield words.slice(start, start + size).join(" ");
}
