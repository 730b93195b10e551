import { searchWords } from "../i18n/search-words.ts";
import { excerptAround, type Found, finderOf, foundMax, type Section } from "../search/search.ts";
import { pageLanguage } from "./widget/define.ts";
import { element, line } from "./widget/elements.ts";
import { fetchText, lazy, preload } from "./widget/load.ts";

// The search box. It fetches the index of the page's language when the reader is about to type.

const excerptLength = 180;
const words = searchWords[pageLanguage];

for (const form of document.querySelectorAll<HTMLFormElement>("form.search")) mount(form);

function mount(form: HTMLFormElement): void {
  const field = form.querySelector("input");
  const status = document.querySelector(".search-status");
  const list = document.querySelector(".search-results");
  if (field === null || status === null || list === null) return;
  form.hidden = false;
  const home = form.dataset["home"] ?? "";
  const finder = lazy(async () => finderOf(JSON.parse(await fetchText(`${home}search.json`))));
  const show = async () => {
    const query = field.value.trim();
    keepInAddress(query);
    if (query === "") {
      status.textContent = "";
      list.replaceChildren();
      return;
    }
    try {
      const found = (await finder())(query);
      if (field.value.trim() !== query) return;
      status.textContent = statusText(found);
      list.replaceChildren(...found.sections.map((section) => item(section, query, home)));
    } catch {
      status.textContent = words.broken;
    }
  };
  preload(field, finder);
  field.addEventListener("input", () => void show());
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    void show();
  });
  field.value = new URLSearchParams(location.search).get("q") ?? "";
  if (field.value !== "") void show();
}

function statusText({ sections, dropped, approximate }: Found): string {
  if (sections.length === 0) return words.none;
  const count = { 1: words.one, [foundMax]: words.most }[sections.length] ?? words.some;
  const naming = (sentence: string, list: readonly string[]) => {
    const quoted = list.map((word) => (pageLanguage === "ja" ? `「${word}」` : `“${word}”`));
    const joined = quoted.join(pageLanguage === "ja" ? "" : ", ");
    return list.length === 0 ? [] : [sentence.replace("#", () => joined)];
  };
  return [
    ...naming(words.dropped, dropped),
    ...naming(words.approximate, approximate),
    count.replace("#", String(sections.length)),
  ].join(" ");
}

function item({ address, title, heading, text, lang }: Section, query: string, home: string) {
  const label = heading === "" ? title : `${title}: ${heading}`;
  const link = element("a", { href: home + address }, label);
  return element("li", { lang }, link, line(excerptAround(text, query, excerptLength)));
}

/** Writes the query into the address, so that links and the back button restore it. */
function keepInAddress(query: string): void {
  const address = new URL(location.href);
  if (query === "") address.searchParams.delete("q");
  else address.searchParams.set("q", query);
  history.replaceState(null, "", address);
}
