import { excerptAround, finderOf, foundMax, type Section } from "../search/search.ts";
import { element, line } from "./widget/elements.ts";
import { fetchText, lazy, preload } from "./widget/load.ts";

// The search page: fetches the sections of this language when somebody is about to type.

const excerptLength = 180;

for (const form of document.querySelectorAll<HTMLFormElement>("form.search")) mount(form);

function mount(form: HTMLFormElement): void {
  const field = form.querySelector("input");
  const status = document.querySelector(".search-status");
  const list = document.querySelector(".search-results");
  if (field === null || status === null || list === null) return;
  form.hidden = false;
  const words = form.dataset;
  const home = words["home"] ?? "";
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
      status.textContent = countText(found.length, words);
      list.replaceChildren(...found.map((section) => item(section, query, home)));
    } catch {
      status.textContent = words["broken"] ?? "";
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

function countText(count: number, words: DOMStringMap): string {
  if (count === 0) return words["none"] ?? "";
  const sentence = count === foundMax ? words["most"] : words["some"];
  return (sentence ?? "").replace("#", String(count));
}

function item({ address, title, heading, text }: Section, query: string, home: string) {
  const label = heading === "" ? title : `${title}: ${heading}`;
  const link = element("a", { href: home + address }, label);
  return element("li", "", link, line(excerptAround(text, query, excerptLength)));
}

/** Writes the query into the address, so that links and the back button restore it. */
function keepInAddress(query: string): void {
  const address = new URL(location.href);
  if (query === "") address.searchParams.delete("q");
  else address.searchParams.set("q", query);
  history.replaceState(null, "", address);
}
