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

/** Returns the distinct URLs in the attributes of the rebuild's pages that are within the site at `base`. */
export async function listLinks(base: string, rebuild: Rebuild): Promise<Link[]> {
  const top = new URL(base);
  const origins = [top.origin, rebuild.record.facts.address];
  const links = new Map<string, Link>();
  for (const name of [...rebuild.digests.keys()].filter(isHtml)) {
    const page = toPath(name, rebuild);
    const html = new TextDecoder().decode(await rebuild.copy.read(name));
    const own = new URL(`./${page.replace(/(?<=^|\/)index\.html$/, "")}`, top).href;
    for (const url of resolveUrls(html, own)) {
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
  const base = baseTag && URL.parse(getAttribute(baseTag, "href") ?? "", pageUrl)?.href;
  // A link within a page has the address at which the page was opened.
  return tags
    .filter((tag) => tag !== baseTag)
    .flatMap(listUrls)
    .filter((target) => target !== "" && !target.startsWith("#"))
    .flatMap((target) => URL.parse(target, base ?? pageUrl) ?? []);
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
