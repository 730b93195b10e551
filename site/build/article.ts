import { decodeHTMLStrict } from "entities";
import { ELEMENT_NODE, type ElementNode, type Node, renderSync, walkSync } from "ultrahtml";
import { querySelector, querySelectorAll } from "ultrahtml/selector";
import { parseHtml } from "./parse-html.ts";

/** A post as it appears in a feed, extracted from its built page. */
export type FeedArticle = {
  readonly title: string;
  readonly description: string;
  /** The absolute URL. */
  readonly url: string;
  /** A date such as `2026-11-30`. */
  readonly date: string;
  /** The names in the byline. */
  readonly authors: readonly string[];
  /** The body without its interactive elements, and with absolute links. */
  readonly html: string;
};

/** Elements that a feed reader cannot run or lay out, or that duplicate the feed's own fields. */
const excludedSelector =
  "script, style, noscript, rerun-here, race-here, redelivery-here, forgery-steps, no-lock, correct-bill, button, nav, h1, .hot-account, .balance-switch, .board, .ways, .dateline, .untranslated, .visually-hidden, .receipts-whole";

/** Attributes that are meaningful outside the site. */
const allowedAttributes = new Set([
  "href",
  "src",
  "alt",
  "lang",
  "colspan",
  "rowspan",
  "scope",
  "datetime",
]);
const svgElements = new Set([
  "svg",
  "g",
  "path",
  "rect",
  "line",
  "text",
  "circle",
  "title",
  "desc",
]);

/** Parses a post's built page. Throws if an expected element is missing, since this site controls the markup. */
export function parseArticle(page: string): FeedArticle {
  const document = parseHtml(page);
  const url = requireAttribute(document, 'link[rel="canonical"]', "href");
  const article = requireElement(document, "article");
  const date = requireAttribute(article, "time", "datetime");
  for (const unwanted of querySelectorAll(article, excludedSelector)) removeNode(unwanted);
  walkSync(article, (node) => {
    if (node.type === ELEMENT_NODE) node.attributes = filterAttributes(node, url);
  });
  return {
    title: requireAttribute(document, 'meta[property="og:title"]', "content"),
    description: requireAttribute(document, 'meta[name="description"]', "content"),
    url,
    date,
    authors: querySelectorAll(document, 'meta[name="author"]').flatMap((it: Node) =>
      it.type === ELEMENT_NODE ? [it.attributes["content"] ?? ""] : [],
    ),
    html: article.children
      .map((child: Node) => renderSync(child))
      .join("")
      .trim(),
  };
}

function filterAttributes({ name, attributes }: ElementNode, url: string): Record<string, string> {
  if (svgElements.has(name)) return attributes;
  const entries = Object.entries(attributes).filter(([key]) => allowedAttributes.has(key));
  return Object.fromEntries(
    entries.map(([key, value]) => [
      key,
      key === "href" || key === "src" ? new URL(value, url).href : value,
    ]),
  );
}

function removeNode(node: Node): void {
  const { parent } = node;
  if (parent?.type !== ELEMENT_NODE)
    throw new Error("what is left out of an article lies within it");
  parent.children = parent.children.filter((child: Node) => child !== node);
}

function requireElement(root: Node, selector: string): ElementNode {
  const match = querySelector(root, selector);
  if (match === null || match?.type !== ELEMENT_NODE) throw new Error(`a post without ${selector}`);
  return match;
}

function requireAttribute(root: Node, selector: string, name: string): string {
  const value = requireElement(root, selector).attributes[name];
  if (value === undefined) throw new Error(`${selector} without ${name}`);
  return decodeHTMLStrict(value);
}
