import { searchTerms } from "../i18n/en/search-terms.ts";
import { normalizeSynonyms } from "./synonyms.ts";
import { tokenizeQuery } from "./tokens.ts";

// A reader may ask in any language on any page, so the rules of all languages apply.
const allTerms = Object.values(searchTerms);
const stopWords = new Set(allTerms.flatMap((terms) => terms.stopWords));
const matchNothing = "(?!)";
const joinPatterns = (kind: "questionPatterns" | "grammarPatterns") =>
  new RegExp(allTerms.flatMap((terms) => terms[kind]).join("|") || matchNothing, "u");
const questionPattern = joinPatterns("questionPatterns");
const grammarPattern = joinPatterns("grammarPatterns");

/** Splits a query at its spaces, and omits lone punctuation. */
export function splitWords(query: string): readonly string[] {
  return query.split(/\s+/).filter((word) => tokenizeQuery(word).length > 0);
}

/**
 * Returns the words that name a query's subject, or all of its words if none does. "How do I add a post?" gives "add" and
 * "post", and "記事を追加するには" gives "記事" and "追加". A term that `isKnown`, such as "書き込みスキュー", stays whole.
 */
export function findSubject(query: string, isKnown: (word: string) => boolean): readonly string[] {
  const subject = listSubjectWords(query, isKnown);
  return subject.length > 0 ? subject : splitWords(query);
}

/** Returns the words that name a query's subject, which may be none. */
export function listSubjectWords(
  query: string,
  isKnown: (word: string) => boolean,
): readonly string[] {
  return splitWords(query.replaceAll(/[?？]/g, " "))
    .flatMap((word) => splitSentence(word, isKnown))
    .filter((word) => !isStopWord(word));
}

/** Checks whether a word starts with a particle or an ending. */
export function startsWithGrammar(word: string): boolean {
  return word.search(grammarPattern) === 0;
}

export function isStopWord(word: string): boolean {
  return stopWords.has(word.toLowerCase().replace("’", "'"));
}

/** Splits a sentence that is written without spaces. Other text is returned as it is. */
function splitSentence(text: string, isKnown: (word: string) => boolean): readonly string[] {
  return splitAt(text, questionPattern).flatMap((part) =>
    grammarPattern.test(part) && !isKnown(part)
      ? splitAt(normalizeSynonyms(part), grammarPattern)
      : [part],
  );
}

function splitAt(text: string, pattern: RegExp): readonly string[] {
  return text.split(pattern).flatMap(splitWords);
}
