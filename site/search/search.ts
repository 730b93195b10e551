import MiniSearch from "minisearch";
import { englishTerms } from "./synonyms.ts";
import { isJapanese, tokensOf, tokensOfQuery } from "./tokens.ts";

/** The unit of search: the text below one heading. */
export type Section = {
  /** Relative to the language's home page, with its anchor if it has one. */
  readonly address: string;
  /** The page's title. */
  readonly title: string;
  /** Empty for the text above the first heading. */
  readonly heading: string;
  readonly text: string;
  /** Further search terms: earlier headings, the page's label in the sidebar and the words of its URL. */
  readonly also?: string;
  /** Set on the English text of an untranslated page. */
  readonly lang?: "en";
};

export type Found = {
  /** The best first. */
  readonly sections: readonly Section[];
  /** The words of the query that the results do not contain. */
  readonly dropped: readonly string[];
  /** The words of the query that no page contains, and for which the results have a similar word. */
  readonly approximate: readonly string[];
};

export type Finder = (query: string) => Found;

/** A word of the query, and the score of each section that has it, by the section's position. */
type Match = {
  readonly word: string;
  /** The word, or its English name if that was looked up instead. */
  readonly term: string;
  readonly isExact: boolean;
  readonly scores: ReadonlyMap<number, number>;
};

/** The most results to show. */
export const foundMax = 20;

/** A manual or an article is a better place to begin than a generated listing or a record. The first match applies. */
const weights: readonly (readonly [address: RegExp, weight: number])[] = [
  [/^docs\/(changelog|contributing|architecture|reference)\//, 0.3],
  [/^docs\/|^(blog|demos|notes)\/./, 1],
];
const otherWeight = 0.3;
const untranslatedWeight = 0.6;

/** Builds the search index, which is small enough to build in the browser. */
export function finderOf(sections: readonly Section[]): Finder {
  const index = new MiniSearch<Section & { readonly id: number }>({
    fields: ["title", "heading", "also", "text"],
    tokenize: (text) => [...tokensOf(text)],
    processTerm: (term) => term,
    searchOptions: {
      tokenize: (query) => [...tokensOfQuery(query)],
      processTerm: (term) => term,
      combineWith: "AND",
      boost: { title: 4, heading: 3, also: 3 },
      prefix: (term) => !isJapanese(term) || term.length === 1,
    },
  });
  index.addAll(
    sections.map(({ title, ...section }, id) => ({
      id,
      ...section,
      // Otherwise every section of a page would be found by its title.
      title: section.heading === "" ? title : "",
    })),
  );
  const match = (word: string): Match => {
    const exact = index.search(word);
    const term = exact.length > 0 ? word : (englishTerms.get(word) ?? word);
    const results = exact.length > 0 ? exact : index.search(term, similarTo(term));
    const scores = new Map(results.map(({ id, score }) => [Number(id), score]));
    return { word, term, isExact: exact.length > 0, scores };
  };
  return (query) => {
    const words = query.split(/\s+/).filter((word) => tokensOfQuery(word).length > 0);
    return bestMatches(sections, [...new Set(words)].map(match));
  };
}

/** Allows a typo in an English word. A Japanese phrase has no spaces, so any part of it may match. */
function similarTo(word: string) {
  if (tokensOfQuery(word).some(isJapanese)) return { combineWith: "OR" } as const;
  return { fuzzy: (term: string) => (term.length > 4 ? 0.2 : false) };
}

/** Finds the section with the most words of the query, and returns all sections that have those words. */
function bestMatches(sections: readonly Section[], matches: readonly Match[]): Found {
  const ranked = sections
    .flatMap((section, id) => {
      const own = matches.filter(({ scores }) => scores.has(id));
      if (own.length === 0) return [];
      const sum = own.reduce((total, { scores }) => total + (scores.get(id) ?? 0), 0);
      const phrase = own.map(({ term }) => term).join(" ");
      return [{ section, own, score: sum * weightOf(section) * phraseBonus(section, phrase) }];
    })
    .sort((a, b) => b.own.length - a.own.length || b.score - a.score);
  const kept = ranked[0]?.own ?? [];
  return {
    sections: ranked
      .filter(({ own }) => kept.every((it) => own.includes(it)))
      .slice(0, foundMax)
      .map(({ section }) => section),
    dropped: matches.filter((it) => !kept.includes(it)).map(({ word }) => word),
    approximate: kept.filter(({ isExact }) => !isExact).map(({ word }) => word),
  };
}

function weightOf({ address, lang }: Section): number {
  const weight = weights.find(([pattern]) => pattern.test(address))?.[1] ?? otherWeight;
  return lang === undefined ? weight : weight * untranslatedWeight;
}

/**
 * Favours the top of a page whose title has the phrase, and then a section that has its words next to each other, as
 * in "double-entry" or "getting started".
 */
function phraseBonus({ title, heading, text }: Section, phrase: string): number {
  if (heading === "" && title.toLowerCase().includes(phrase.toLowerCase())) return 4;
  const tokens = tokensOfQuery(phrase);
  if (tokens.length < 2 || tokens.some(isJapanese)) return 1;
  const adjacent = new RegExp(String.raw`\b${tokens.join(String.raw`\W+`)}`, "i");
  return adjacent.test(`${heading}\n${text}`) ? 3 : 1;
}

/** Returns the text around the first match of the query, or the start of the text. */
export function excerptAround(text: string, query: string, length: number): string {
  const low = text.toLowerCase();
  const whole = low.indexOf(query.toLowerCase());
  const places = (whole >= 0 ? [whole] : tokensOfQuery(query).map((it) => low.indexOf(it))).filter(
    (place) => place >= 0,
  );
  const first = Math.min(...places);
  const start = Math.floor(first - length / 3);
  if (places.length === 0 || start <= 0) return cut(text, 0, length);
  const wordStart = text.indexOf(" ", start) + 1;
  return `…${cut(text, wordStart > 0 && wordStart <= first ? wordStart : start, length)}`;
}

function cut(text: string, start: number, length: number): string {
  const part = text.slice(start, start + length);
  if (start + length >= text.length) return part.trim();
  return `${part.replace(/ \w*$/, "").trim()}…`;
}
