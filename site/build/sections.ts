import { ELEMENT_NODE, type ElementNode, type Node, parse, TEXT_NODE } from "ultrahtml";
import { querySelector } from "ultrahtml/selector";
import type { Section } from "../search/search.ts";
import { decoded } from "./entities.ts";

/** Controls, navigation and whole source files, which would drown the text. */
const leftOut = new Set([
  "script",
  "style",
  "noscript",
  "svg",
  "nav",
  "button",
  "details",
  "footer",
]);
const leftOutClasses = new Set(["receipt", "visually-hidden", "numbered", "untranslated"]);
/** Elements that can be part of a word. Every other element is separated from its neighbours by a space. */
const inline = new Set(["a", "b", "code", "em", "i", "mark", "strong", "sub", "sup", "wbr"]);

type Part = {
  readonly anchor: string;
  readonly heading: string;
  text: string;
  readonly also?: string | undefined;
  /** The earlier name of the next heading. */
  next?: string | undefined;
};

type Collector = {
  readonly title: Node;
  /** The elements that begin a section. */
  readonly headings: readonly string[];
  readonly parts: Part[];
};

/**
 * Returns the searchable text of a built page, code included: one section for each `h2` with an id, and in the
 * documentation for each `h3` too. A page without a title has none. `address` is relative to the language's home.
 */
export function sectionsOf(page: string, address: string): readonly Section[] {
  // The header and the sidebar are not parsed.
  const start = page.indexOf("<main");
  if (start < 0) return [];
  const main: Node = querySelector(parse(page.slice(start)), "main");
  const title: Node | null = querySelector(main, "h1");
  if (title === null) return [];
  // A URL often has the subject of its page, or its first title.
  const named = /^(?:blog|demos|notes|docs)\/(.+)\/$/.exec(address)?.[1];
  const label = /class="docs-sidebar".*?aria-current="page">([^<]*)/s.exec(page)?.[1];
  const also = tidy(`${named?.replaceAll(/[-/]/g, " ") ?? ""} ${label ?? ""}`) || undefined;
  const parts = [{ anchor: "", heading: "", text: "", also }];
  const isUntranslated = title.type === ELEMENT_NODE && title.attributes["lang"] === "en";
  const headings = address.startsWith("docs/") ? ["h2", "h3"] : ["h2"];
  collect(main, { title, headings, parts }, false);
  return parts
    .map(({ anchor, heading, text, also }) => ({
      address: `${address}${anchor}`,
      title: textOf(title),
      heading,
      text: tidy(text),
      ...(also === undefined ? {} : { also }),
      ...(isUntranslated ? { lang: "en" as const } : {}),
    }))
    .filter(({ text, heading }) => text !== "" || heading !== "");
}

function collect(node: Node, collector: Collector, isCode: boolean): void {
  const { title, headings, parts } = collector;
  if (node.type === TEXT_NODE) append(parts, node.value);
  if (node.type !== ELEMENT_NODE || node === title || isLeftOut(node)) return;
  const id = node.attributes["id"];
  const last = parts.at(-1);
  if (headings.includes(node.name) && id !== undefined) {
    parts.push({ anchor: `#${id}`, heading: textOf(node), text: "", also: last?.next });
    return;
  }
  if (node.attributes["class"] === "formerly" && last !== undefined) {
    last.next = [last.next, id?.replaceAll("-", " ")].filter(Boolean).join(" ");
  }
  // In code, spans only colour the tokens.
  const gap = isCode || inline.has(node.name) ? "" : " ";
  append(parts, gap);
  for (const child of node.children) collect(child, collector, isCode || node.name === "pre");
  append(parts, gap);
}

function append(parts: readonly Part[], text: string): void {
  const last = parts.at(-1);
  if (last !== undefined) last.text += text;
}

function isLeftOut({ name, attributes }: ElementNode): boolean {
  const classes = (attributes["class"] ?? "").split(" ");
  return leftOut.has(name) || classes.some((it) => leftOutClasses.has(it));
}

function textOf(node: Node): string {
  const raw = (it: Node): string => {
    if (it.type === TEXT_NODE) return it.value;
    const text = "children" in it ? it.children.map(raw).join("") : "";
    return it.type === ELEMENT_NODE && !inline.has(it.name) ? ` ${text} ` : text;
  };
  return tidy(raw(node));
}

function tidy(text: string): string {
  return decoded(text)
    .replaceAll(/\s+/g, " ")
    .replaceAll(/ (?=[.,;:] |[。、])/g, "")
    .trim();
}
