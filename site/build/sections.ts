import { defaultLanguage } from "@receipts/formats/site/languages.ts";
import { ELEMENT_NODE, type ElementNode, type Node, parse, TEXT_NODE } from "ultrahtml";
import { querySelector } from "ultrahtml/selector";
import type { SearchSection } from "../search/search.ts";
import { decodeEntities } from "./entities.ts";

/**
 * Controls, navigation and whole source files are not indexed, because they would overwhelm the prose in search
 * results.
 */
const excludedElements = new Set([
  "script",
  "style",
  "noscript",
  "svg",
  "nav",
  "button",
  "details",
  "footer",
]);
const excludedClasses = new Set(["receipt", "visually-hidden", "numbered", "untranslated"]);
/** Elements that can be part of a word. Every other element is separated from its neighbours by a space. */
const inlineElements = new Set([
  "a",
  "b",
  "code",
  "em",
  "i",
  "mark",
  "strong",
  "sub",
  "sup",
  "wbr",
]);

type SectionDraft = {
  readonly anchor: string;
  readonly heading: string;
  text: string;
  /** Extra search terms for the section, which are not displayed. */
  readonly also?: string | undefined;
  /** The former names of the next heading, which become its extra search terms. */
  nextHeadingAliases?: string | undefined;
};

type SectionCollector = {
  /** The page's `h1` element. */
  readonly title: Node;
  /** The elements that begin a section. */
  readonly headings: readonly string[];
  readonly sections: SectionDraft[];
};

/**
 * Returns the searchable text of a built page, including code: one section for each `h2` with an id, and in the
 * documentation for each `h3` too. A page without a title has no sections. `url` is relative to the language's home
 * page.
 */
export function extractSections(page: string, url: string): readonly SearchSection[] {
  // Start at `<main>`, so that the header and the sidebar are not parsed.
  const start = page.indexOf("<main");
  if (start < 0) return [];
  const main: Node = querySelector(parse(page.slice(start)), "main");
  const title: Node | null = querySelector(main, "h1");
  if (title === null) return [];
  // The URL's slug is a useful search term, because it often contains the page's subject or original title.
  const slug = /^(?:blog|demos|notes|docs)\/(.+)\/$/.exec(url)?.[1];
  const label = /class="docs-sidebar".*?aria-current="page">([^<]*)/s.exec(page)?.[1];
  const also = normalizeText(`${slug?.replaceAll(/[-/]/g, " ") ?? ""} ${label ?? ""}`) || undefined;
  const sections = [{ anchor: "", heading: "", text: "", also }];
  const isUntranslated =
    title.type === ELEMENT_NODE && title.attributes["lang"] === defaultLanguage;
  const headings = url.startsWith("docs/") ? ["h2", "h3"] : ["h2"];
  collectSections(main, { title, headings, sections }, false);
  return sections
    .map(({ anchor, heading, text, also }) => ({
      address: `${url}${anchor}`,
      title: getText(title),
      heading,
      text: normalizeText(text),
      ...(also === undefined ? {} : { also }),
      ...(isUntranslated ? { lang: defaultLanguage } : {}),
    }))
    .filter(({ text, heading }) => text !== "" || heading !== "");
}

function collectSections(node: Node, collector: SectionCollector, isCode: boolean): void {
  const { title, headings, sections } = collector;
  if (node.type === TEXT_NODE) appendText(sections, node.value);
  if (node.type !== ELEMENT_NODE || node === title || isExcluded(node)) return;
  const id = node.attributes["id"];
  const currentSection = sections.at(-1);
  if (headings.includes(node.name) && id !== undefined) {
    sections.push({
      anchor: `#${id}`,
      heading: getText(node),
      text: "",
      also: currentSection?.nextHeadingAliases,
    });
    return;
  }
  // An element with the class "formerly" keeps an earlier anchor of the next heading working.
  if (node.attributes["class"] === "formerly" && currentSection !== undefined) {
    currentSection.nextHeadingAliases = [
      currentSection.nextHeadingAliases,
      id?.replaceAll("-", " "),
    ]
      .filter(Boolean)
      .join(" ");
  }
  // In a code block, spans only colour the tokens, so they do not separate words.
  const separator = isCode || inlineElements.has(node.name) ? "" : " ";
  appendText(sections, separator);
  for (const child of node.children)
    collectSections(child, collector, isCode || node.name === "pre");
  appendText(sections, separator);
}

function appendText(sections: readonly SectionDraft[], text: string): void {
  const currentSection = sections.at(-1);
  if (currentSection !== undefined) currentSection.text += text;
}

function isExcluded({ name, attributes }: ElementNode): boolean {
  const classes = (attributes["class"] ?? "").split(" ");
  // A fold holds part of an article's text, unlike the other collapsed elements.
  if (classes.includes("fold")) return false;
  return excludedElements.has(name) || classes.some((it) => excludedClasses.has(it));
}

function getText(node: Node): string {
  const getRawText = (it: Node): string => {
    if (it.type === TEXT_NODE) return it.value;
    const text = "children" in it ? it.children.map(getRawText).join("") : "";
    return it.type === ELEMENT_NODE && !inlineElements.has(it.name) ? ` ${text} ` : text;
  };
  return normalizeText(getRawText(node));
}

function normalizeText(text: string): string {
  return decodeEntities(text)
    .replaceAll(/[●✕]/g, "")
    .replaceAll(/\s+/g, " ")
    .replaceAll(/ (?=[.,;:] |[。、])/g, "")
    .trim();
}
