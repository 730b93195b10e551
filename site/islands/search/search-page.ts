import { queryRequired } from "../widget/define.ts";
import { mountResults } from "./results.ts";

// The search box of the search page and the error page. It keeps its query in the URL.

const form = queryRequired(document, "form.search");
const field = queryRequired<HTMLInputElement>(form, "input");
const showResults = mountResults();

form.hidden = false;
field.addEventListener("input", () => saveQueryToUrl(field.value.trim()));
form.addEventListener("submit", (event) => {
  event.preventDefault();
  void showResults();
});
field.value = new URLSearchParams(location.search).get("q") ?? "";
if (field.value !== "") void showResults();
if (location.hash === `#${field.id}`) field.focus();

/** Writes the query into the URL, so that links and the back button restore it. */
function saveQueryToUrl(query: string): void {
  const url = new URL(location.href);
  if (query === "") url.searchParams.delete("q");
  else url.searchParams.set("q", query);
  history.replaceState(null, "", url);
}
