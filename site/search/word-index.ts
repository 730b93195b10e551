import MiniSearch, { type Query, type SearchResult } from "minisearch";
import { getStem, isUnspaced, tokenizeQuery, tokenizeText } from "./tokens.ts";

/** The texts of a section, from the most to the least important. */
type IndexedSection = Readonly<Record<"title" | "heading" | "also" | "text", string | undefined>>;

/** The score of each matching section, by its index. */
export type Scores = ReadonlyMap<number, number>;

export type WordIndex = {
  /** Finds a word as it is written, or as the start of a longer one. */
  readonly findPrefix: (word: string) => Scores;
  /** Also finds the word's other forms. */
  readonly findForms: (word: string) => Scores;
  /** Tolerates a typo, or accepts a part of a phrase in a script without spaces, such as Japanese. */
  readonly findSimilar: (word: string) => Scores;
};

/** Indexes the words as they are written, because "installa" is no prefix of a stem, and groups them by their stems. */
export function createWordIndex(sections: readonly IndexedSection[]): WordIndex {
  const tokens = new Set<string>();
  const index = new MiniSearch({
    fields: ["title", "heading", "also", "text"],
    tokenize: (text) => [...tokenizeText(text)],
    processTerm: (token) => {
      tokens.add(token);
      return token;
    },
    searchOptions: {
      tokenize: (query) => [...tokenizeQuery(query)],
      processTerm: (term) => term,
      combineWith: "AND",
      boost: { title: 4, heading: 3, also: 3 },
      prefix: (term) => !isUnspaced(term) || term.length === 1,
    },
  });
  index.addAll(sections.map((section, id) => ({ ...section, id })));
  const findPrefix = (word: string) => toScores(index.search(word));
  const formsByStem = Map.groupBy(tokens, getStem);
  const toFormsQuery = (token: string): Query => ({
    combineWith: "OR",
    queries: formsByStem.get(getStem(token)) ?? [token],
    prefix: false,
  });
  return {
    findPrefix,
    findForms: (word) => {
      const forms = toScores(index.search({ queries: tokenizeQuery(word).map(toFormsQuery) }));
      // Another form counts for less than the word itself.
      const otherForms = [...forms].map(([id, score]) => [id, score / 2] as const);
      return new Map([...otherForms, ...findPrefix(word)]);
    },
    findSimilar: (word) =>
      toScores(
        tokenizeQuery(word).some(isUnspaced)
          ? index.search(word, { combineWith: "OR" })
          : index.search(word, { fuzzy: (term) => (term.length > 4 ? 0.2 : false) }),
      ),
  };
}

function toScores(results: readonly SearchResult[]): Scores {
  return new Map(results.map(({ id, score }) => [Number(id), score]));
}
