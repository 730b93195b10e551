import { decodeReferences } from "./html.ts";

// Splits text into words and numbers, which every renderer keeps.

/** Japanese and Chinese have no spaces, so each of their characters counts as a word. */
const wordPattern = /(?:(?<![\p{L}\d-])-)?\d+(?:[.,]\d+)*|\p{Lo}|[\p{Ll}\p{Lu}]+/gu;

/** Tags, link targets, footnote references, list numbers, fences and reStructuredText directives. */
const hiddenSyntax =
  /<[a-z/!][^<>]*>|\]\([^()]*\)|\[\^[^[\]]*\]|^[ >]*(?:\d+[.)] |(?:```|~~~|\.\. (?!.*replace::)|:[\w-]+: ).*)|\.\. \|.*replace::/gim;

export function splitWords(text: string): readonly string[] {
  return text.match(wordPattern) ?? [];
}

export function isNumber(word: string): boolean {
  return /\d/.test(word);
}

/** Returns the words that a piece of a source page shows. */
export function splitSource(text: string): readonly string[] {
  return splitWords(decodeReferences(text.replaceAll(hiddenSyntax, " ")));
}
