import { languages } from "@receipts/formats/site/languages.ts";
import { searchMessages } from "../../i18n/en/search.ts";
import { pageLink } from "../../i18n/links.ts";
import { pageLanguage, queryRequired } from "../widget/define.ts";
import { mountResults } from "./results.ts";

// The search box of the search page and the error page. It keeps its query in the URL.

const form = queryRequired(document, "form.search");
const field = queryRequired<HTMLInputElement>(form, "input");
// A static host serves the same error page for all languages.
const language =
  languages.find((each) => location.pathname.startsWith(pageLink(each, ""))) ?? pageLanguage;
const showResults = mountResults(language);

for (const part of document.querySelectorAll<HTMLElement>(
  ".search, .search-status, .search-results",
))
  part.lang = language;
queryRequired(form, "label").textContent = searchMessages[language].label;
form.hidden = false;
field.addEventListener("input", () => saveQueryToUrl(field.value.trim()));
form.addEventListener("submit", (event) => {
  event.preventDefault();
  void showResults();
});
// A browser may clear the field of a page that it restores.
addEventListener("pageshow", showSavedQuery);
showSavedQuery();
if (location.hash === `#${field.id}`) field.focus();

function showSavedQuery(): void {
  const query = new URLSearchParams(location.search).get("q") ?? "";
  if (field.value.trim() === query) return;
  field.value = query;
  void showResults();
}

/** Writes the query into the URL, so that links and the back button restore it. */
function saveQueryToUrl(query: string): void {
  const url = new URL(location.href);
  if (query === "") url.searchParams.delete("q");
  else url.searchParams.set("q", query);
  history.replaceState(null, "", url);
}
