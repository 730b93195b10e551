import { isHtml } from "../standalone/find-figures.ts";
import { getAttribute, type HtmlToken, tokenizeHtml } from "../standalone/html.ts";
import { type Rebuild, toPath } from "./rebuild.ts";

/** A path from the top of the site, its query string, and the first page that links to it, if any does. */
export type Link = { readonly address: string; readonly search: string; readonly page?: string };

type Tag = Extract<HtmlToken, { kind: "tag" }>;

/** The attributes of HTML and inline SVG whose value is one URL. */
const urlAttributes = [
  "href",
  "src",
  "poster",
  "data",
  "action",
  "formaction",
  "cite",
  "background",
  "longdesc",
  "xlink:href",
];

/** A comment, the argument of `url()` or `@import`, or another string. Only the arguments are captured. */
const styleToken =
  /\/\*[\s\S]*?\*\/|(?:\burl\(|@import)\s*(?:"([^"]*)"|'([^']*)')|\burl\(\s*([^\s)]*)|"(?:[^"\\\n]|\\.)*"|'(?:[^'\\\n]|\\.)*'/gi;

/** Returns the distinct URLs in the rebuild's pages, stylesheets and SVG files that are within the site at `base`. */
export async function listLinks(base: string, rebuild: Rebuild): Promise<Link[]> {
  const top = new URL(base);
  const origins = [top.origin, rebuild.record.facts.address];
  const names = [...rebuild.digests.keys()];
  const links = new Map<string, Link>();
  for (const name of [
    ...names.filter(isHtml),
    ...names.filter((it) => /\.(?:css|svg)$/i.test(it)),
  ]) {
    const page = toPath(name, rebuild);
    const text = new TextDecoder().decode(await rebuild.copy.read(name));
    const own = new URL(`./${page.replace(/(?<=^|\/)index\.html$/, "")}`, top).href;
    for (const url of (/\.css$/i.test(name) ? resolveStyleUrls : resolveUrls)(text, own)) {
      if (!origins.includes(url.origin) || !url.pathname.startsWith(top.pathname)) continue;
      const address = decodePath(url.pathname.slice(top.pathname.length));
      const key = JSON.stringify([address, url.search]);
      if (!links.has(key)) links.set(key, { address, search: url.search, page });
    }
  }
  return [...links.values()];
}

function resolveUrls(html: string, pageUrl: string): URL[] {
  const tags = tokenizeHtml(html).filter((token) => token.kind === "tag");
  const baseTag = tags.find((tag) => tag.name === "base" && getAttribute(tag, "href"));
  const base = baseTag && parseUrl(getAttribute(baseTag, "href") ?? "", pageUrl)?.href;
  const styles = [
    ...[...html.matchAll(/<style\b[^>]*>([\s\S]*?)<\/style>/gi)].map(([, css = ""]) => css),
    ...tags.map((tag) => getAttribute(tag, "style") ?? ""),
  ];
  const targets = tags.filter((tag) => tag !== baseTag).flatMap(listUrls);
  return [
    ...resolveTargets(targets, base ?? pageUrl),
    ...styles.flatMap((css) => resolveStyleUrls(css, base ?? pageUrl)),
  ];
}

function resolveStyleUrls(css: string, base: string): URL[] {
  const targets = [...css.matchAll(styleToken)].map(([, ...groups]) => groups.join(""));
  return resolveTargets(targets, base);
}

function resolveTargets(targets: readonly string[], base: string): URL[] {
  // A link within a page has the address at which the page was opened.
  return targets
    .filter((target) => target !== "" && !target.startsWith("#"))
    .flatMap((target) => parseUrl(target, base) ?? []);
}

/** Parses a URL as `URL.parse` does, which Node lacks before 20.18. */
function parseUrl(target: string, base: string): URL | undefined {
  return URL.canParse(target, base) ? new URL(target, base) : undefined;
}

function listUrls(tag: Tag): string[] {
  const get = (name: string) => getAttribute(tag, name) ?? "";
  // An image candidate is a URL, which may contain commas, and its descriptors.
  const candidates = ["srcset", "imagesrcset"].flatMap((name) => [
    ...get(name).matchAll(/([^\s,](?:\S*[^\s,])?)(?:,+|\s[^,]*|$)/g),
  ]);
  const isRefresh = get("http-equiv").toLowerCase() === "refresh";
  const refresh = isRefresh
    ? get("content").replace(/^[\d.\s]*[;,]?\s*(?:url\s*=\s*)?["']?|["']$/gi, "")
    : "";
  return [...urlAttributes.map(get), ...candidates.map(([, url = ""]) => url), refresh];
}

function decodePath(path: string): string {
  try {
    return decodeURIComponent(path);
  } catch {
    return path;
  }
}
