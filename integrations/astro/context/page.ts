import { settings } from "virtual:receipts/settings";
import { getRunTitle, type Run } from "@receipts/formats/engine/manifest.ts";
import { quoteArgument } from "@receipts/formats/text/quote-argument.ts";
import { formatLiteral } from "receipts/presentation/format-literal.ts";
import type { Messages } from "receipts/presentation/language/english.ts";
import { builtInMessages } from "receipts/presentation/language/messages.ts";
import { getLocation, type RunProps } from "./props.ts";

/** The information that a component has about the current page. */
type CurrentPage = { readonly url: URL; readonly currentLocale?: string | undefined };

export type PageContext = {
  readonly language: string;
  readonly messages: Messages;
  /** Returns the URL of one of the integration's own pages. The index page's path is empty. */
  readonly getPageUrl: (path: string) => string;
  readonly getRunUrl: (id: string, anchor?: string) => string;
  /** Returns the URL of an input's own page, on a site that has such pages. */
  readonly getInputPageUrl: (name: string) => string | undefined;
  readonly getRunTitle: (run: Run) => string;
};

/** Returns a page's language and messages, chosen by the site's locales or by the prefix of its URL. */
export function getPageContext({ url, currentLocale }: CurrentPage): PageContext {
  const relativePath = url.pathname.slice(settings.base.length);
  const language = settings.languages.find(
    ({ prefix }) => prefix !== "" && relativePath.startsWith(prefix),
  );
  return getLanguageContext(language?.code ?? currentLocale);
}

/** Returns the context of the pages in a language, or in the default language if the site lacks that one. */
function getLanguageContext(requestedCode: string | undefined): PageContext {
  const { base, languages, pageSuffix, messagesByLanguage, inputPages } = settings;
  const { code, prefix } = languages.find((it) => it.code === requestedCode) ?? languages[0];
  const getPageUrl = (path: string) => `${base}${prefix}${toUrlPath(path)}${pageSuffix}`;
  return {
    language: code,
    messages: messagesByLanguage[code] ?? builtInMessages.en,
    getPageUrl,
    getRunUrl: (id, anchor) => getPageUrl(`runs/${id}`) + (anchor ? `#${encodeURI(anchor)}` : ""),
    getInputPageUrl: (name) => inputPages && getPageUrl(`${inputPages}/${name}`),
    getRunTitle: (run) => getRunTitle(run, code),
  };
}

/** Returns the URL of a published file: an output is `artifacts/<run>/<name>`, and an input is `sources/<path>`. */
export function getFileUrl(path: string): string {
  return `${settings.base}${toUrlPath(path)}`;
}

/** The origin at which readers reach the site, if the configuration has one. */
export const siteOrigin = settings.origin;

/** The arguments with which `astro build` builds for this site's origin and base path. */
export const locationArguments = [
  ...(siteOrigin === undefined ? [] : ["--site", quoteArgument(siteOrigin)]),
  "--base",
  quoteArgument(settings.base),
].join(" ");

/** Returns a URL of the site as a shell argument. If the origin is unknown, the reader supplies `$SITE`. */
export function toShellUrl(url: string): string {
  if (siteOrigin !== undefined) return quoteArgument(`${siteOrigin}${url}`);
  return `"\${SITE%/}/${url.slice(settings.base.length)}"`;
}

/** Describes where a component is used, for error messages: its location, followed by its tag and attributes. */
export function describeUsage(
  { url, props: { where, ...props } }: CurrentPage & { readonly props: RunProps },
  component: string,
): string {
  const attributes = Object.entries<unknown>(props).map(([name, value]) => {
    if (["string", "number"].includes(typeof value))
      return ` ${name}=${JSON.stringify(String(value))}`;
    return name === "row" && value !== undefined ? ` row={${formatLiteral(value)}}` : "";
  });
  return `${getLocation(url, where)}: <${component}${attributes.join("")}>`;
}

function toUrlPath(path: string): string {
  const segments = `${settings.path}/${path}`.split("/").filter((segment) => segment !== "");
  return segments.map(encodeURIComponent).join("/");
}
