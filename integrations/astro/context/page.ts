import { settings } from "virtual:receipts/settings";
import { getRunTitle, type Run } from "@receipts/formats/engine/manifest.ts";
import type { SiteLanguage } from "../integration/settings.ts";
import type { Messages } from "../language/english.ts";
import { builtInMessages } from "../language/messages.ts";

/** The information that a component has about the current page. */
type CurrentPage = { readonly url: URL; readonly currentLocale?: string | undefined };

export type PageContext = {
  readonly language: string;
  readonly messages: Messages;
  /** Returns the URL of one of the integration's own pages. The index page's path is empty. */
  readonly getPageUrl: (path: string) => string;
  readonly getRunTitle: (run: Run) => string;
};

/** Returns a page's language and messages, chosen by the site's locales or by the prefix of its URL. */
export function getPageContext({ url, currentLocale }: CurrentPage): PageContext {
  const { base, languages, path, pageSuffix, messagesByLanguage } = settings;
  const relativePath = url.pathname.slice(base.length);
  const { code, prefix }: SiteLanguage =
    languages.find(
      (language) => language.prefix !== "" && relativePath.startsWith(language.prefix),
    ) ??
    languages.find((language) => language.code === currentLocale) ??
    languages[0];
  return {
    language: code,
    messages: messagesByLanguage[code] ?? builtInMessages.en,
    getPageUrl: (pagePath) =>
      `${base}${prefix}${path}${pagePath === "" ? "" : `/${pagePath}`}${pageSuffix}`,
    getRunTitle: (run) => getRunTitle(run, code),
  };
}

/** Returns the URL of a published file: an output is `artifacts/<run>/<name>`, and an input is `sources/<path>`. */
export function getFileUrl(path: string): string {
  return `${settings.base}${settings.path}/${path.split("/").map(encodeURIComponent).join("/")}`;
}

/**
 * Describes where a component is used, for error messages: the page's path, followed by the component's tag and
 * attributes.
 */
export function describeUsage({ url }: CurrentPage, component: string, props: object): string {
  const attributes = Object.entries(props)
    .filter(([, value]) => ["string", "number"].includes(typeof value))
    .map(([name, value]) => ` ${name}=${JSON.stringify(String(value))}`);
  return `${decodeURI(url.pathname)}: <${component}${attributes.join("")}>`;
}
