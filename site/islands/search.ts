import { searchMessages } from "../i18n/messages/search.ts";
import {
  createSearch,
  getExcerpt,
  resultsMax,
  type SearchResult,
  type SearchSection,
} from "../search/search.ts";
import { pageLanguage } from "./widget/define.ts";
import { element, line } from "./widget/elements.ts";
import { fetchText, lazy, preload } from "./widget/load.ts";

// The search box. It fetches the index of the page's language when the reader is about to type.

const excerptLength = 180;
const messages = searchMessages[pageLanguage];

for (const form of document.querySelectorAll<HTMLFormElement>("form.search")) mount(form);

function mount(form: HTMLFormElement): void {
  const field = form.querySelector("input");
  const status = document.querySelector(".search-status");
  const list = document.querySelector(".search-results");
  if (field === null || status === null || list === null) return;
  form.hidden = false;
  const home = form.dataset["home"] ?? "";
  const loadSearch = lazy(async () =>
    createSearch(JSON.parse(await fetchText(`${home}search.json`))),
  );
  const showResults = async () => {
    const query = field.value.trim();
    saveQueryToUrl(query);
    if (query === "") {
      status.textContent = "";
      list.replaceChildren();
      return;
    }
    try {
      const results = (await loadSearch())(query);
      if (field.value.trim() !== query) return;
      status.textContent = formatStatus(results);
      list.replaceChildren(
        ...results.sections.map((section) => renderResult(section, query, home)),
      );
    } catch {
      status.textContent = messages.loadFailed;
    }
  };
  preload(field, loadSearch);
  field.addEventListener("input", () => void showResults());
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    void showResults();
  });
  field.value = new URLSearchParams(location.search).get("q") ?? "";
  if (field.value !== "") void showResults();
  if (location.hash === `#${field.id}`) field.focus();
}

function formatStatus({ sections, dropped, approximate }: SearchResult): string {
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
  { address, title, heading, text, lang }: SearchSection,
  query: string,
  home: string,
) {
  const label = heading === "" ? title : `${title}: ${heading}`;
  // A section's `address` is its URL relative to the home page.
  const link = element("a", { href: home + address }, label);
  return element("li", { lang }, link, line(getExcerpt(text, query, excerptLength)));
}

/** Writes the query into the URL, so that links and the back button restore it. */
function saveQueryToUrl(query: string): void {
  const url = new URL(location.href);
  if (query === "") url.searchParams.delete("q");
  else url.searchParams.set("q", query);
  history.replaceState(null, "", url);
}
