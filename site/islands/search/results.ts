import type { Language } from "@receipts/formats/site/languages.ts";
import { searchMessages } from "../../i18n/en/search.ts";
import { pageLink } from "../../i18n/links.ts";
import {
  createSearch,
  getExcerpt,
  resultsMax,
  type SearchResult,
  type SearchSection,
} from "../../search/search.ts";
import { pageLanguage, queryRequired } from "../widget/define.ts";
import { element, line } from "../widget/elements.ts";
import { fetchText, lazy, preload } from "../widget/load.ts";
import { showLoading } from "../widget/show-loading.ts";

const excerptLength = 180;

/**
 * Makes the page's search form show results as the reader types. Returns a function that shows the results for the
 * field's current text. The language's index is fetched when the reader is about to type.
 */
export function mountResults(language: Language = pageLanguage): () => Promise<void> {
  const field = queryRequired<HTMLInputElement>(document, "#query");
  const status = queryRequired(document, ".search-status");
  const list = queryRequired(document, ".search-results");
  const home = pageLink(language, "");
  const loadSearch = lazy(async () =>
    createSearch(JSON.parse(await fetchText(`${home}search.json`))),
  );
  const showResults = async () => {
    const query = field.value.trim();
    const search = await showLoading(status, loadSearch());
    if (field.value.trim() !== query) return;
    if (search === undefined) return list.replaceChildren();
    const results = search(query);
    status.textContent = query === "" ? "" : formatStatus(results, language);
    list.replaceChildren(
      ...results.sections.map((section) => renderResult(section, query, language)),
    );
  };
  preload(field, loadSearch);
  field.addEventListener("input", () => void showResults());
  for (const part of [field, list]) {
    part.addEventListener("keydown", (event) =>
      moveFocus(event, [field, ...list.querySelectorAll("a")]),
    );
  }
  return showResults;
}

/** Moves through the field and the results with the arrow keys. Typing returns to the field, which is the first stop. */
function moveFocus(event: KeyboardEvent, stops: readonly HTMLElement[]): void {
  const { key, target, isComposing, ctrlKey, metaKey } = event;
  // An input method uses the arrow keys to choose among its candidates.
  if (isComposing || ctrlKey || metaKey) return;
  const step = { ArrowDown: 1, ArrowUp: -1 }[key];
  if (step !== undefined && target instanceof HTMLElement) {
    event.preventDefault();
    stops[stops.indexOf(target) + step]?.focus();
  } else if (/^(\S|Backspace)$/.test(key)) {
    stops[0]?.focus();
  }
}

function formatStatus(
  { sections, dropped, approximate }: SearchResult,
  language: Language,
): string {
  const messages = searchMessages[language];
  if (sections.length === 0) return messages.noResults;
  const countTemplate =
    { 1: messages.oneResult, [resultsMax]: messages.topResults }[sections.length] ??
    messages.severalResults;
  const formatWordList = (template: string, list: readonly string[]) => {
    const joined = messages.quoteWords(list);
    return list.length === 0 ? [] : [template.replace("#", () => joined)];
  };
  return [
    ...formatWordList(messages.droppedWords, dropped),
    ...formatWordList(messages.approximateWords, approximate),
    countTemplate.replace("#", String(sections.length)),
  ].join(" ");
}

function renderResult(
  { address, group, title, parent, heading, text, lang }: SearchSection,
  query: string,
  language: Language,
) {
  const label = [title, parent, heading].filter(Boolean).join(" › ");
  // A section's `address` is its URL relative to the home page.
  const link = element(
    "a",
    { href: pageLink(language, "") + address },
    group && element("small", { lang: language }, `${group} `),
    element("span", {}, label),
  );
  return element("li", { lang }, link, line(getExcerpt(text, query, excerptLength)));
}
