import { settings } from "virtual:receipts/settings";
import { type Run, titleOf } from "@receipts/formats/engine/manifest.ts";
import type { SiteLanguage } from "../integration/settings.ts";
import type { Words } from "../language/english.ts";
import { builtInWords } from "../language/words.ts";

/** What a component knows of the page that it stands on. */
type Page = { readonly url: URL; readonly currentLocale?: string | undefined };

export type Here = {
  readonly language: string;
  readonly words: Words;
  /** Returns the address of one of the integration's own pages; the first one's path is empty. */
  readonly pageLink: (path: string) => string;
  readonly titleOf: (run: Run) => string;
};

/** Returns the language of a page with its words: by the site's locales, or by the start of its address. */
export function pageHere({ url, currentLocale }: Page): Here {
  const { base, languages, path, pageEnd, words } = settings;
  const start = url.pathname.slice(base.length);
  const { code, prefix }: SiteLanguage =
    languages.find((each) => each.prefix !== "" && start.startsWith(each.prefix)) ??
    languages.find((each) => each.code === currentLocale) ??
    languages[0];
  return {
    language: code,
    words: words[code] ?? builtInWords.en,
    pageLink: (page) => `${base}${prefix}${path}${page === "" ? "" : `/${page}`}${pageEnd}`,
    titleOf: (run) => titleOf(run, code),
  };
}

/** Returns the address of a published file: a result is `artifacts/<run>/<name>`, an input `sources/<path>`. */
export function fileLink(path: string): string {
  return `${settings.base}${settings.path}/${path.split("/").map(encodeURIComponent).join("/")}`;
}

/** Returns the page and the component as its author wrote it, for error messages. */
export function placeOf({ url }: Page, component: string, props: object): string {
  const written = Object.entries(props)
    .filter(([, value]) => ["string", "number"].includes(typeof value))
    .map(([name, value]) => ` ${name}=${JSON.stringify(String(value))}`);
  return `${decodeURI(url.pathname)}: <${component}${written.join("")}>`;
}
