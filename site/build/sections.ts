import { defaultLanguage } from "@receipts/formats/site/languages.ts";
import { decodeHTMLStrict } from "entities";
import { ELEMENT_NODE, type ElementNode, type Node, TEXT_NODE } from "ultrahtml";
import { querySelector, querySelectorAll } from "ultrahtml/selector";
import type { SearchSection } from "../search/search.ts";
import { parseHtml } from "./parse-html.ts";

/**
 * Controls, navigation, transcripts and whole source files are not indexed, because they would overwhelm the prose in search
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
const excludedClasses = new Set([
  "receipts-receipt",
  "receipts-whole",
  "visually-hidden",
  "numbered",
  "payouts",
  "transcript",
  "receipts-listing",
  "receipts-legend",
  "untranslated",
  // The parts of a race player, and the copy of a widget for readers without scripts.
  "levels",
  "board",
  "outbox",
  "under",
  "ways",
  "read",
]);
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

/** Control characters that mark the edges of table rows and cells, until the white space has been normalized. */
const rowMark = "\u001e";
const cellMark = "\u001f";
const tableMarks: Readonly<Record<string, string>> = { tr: rowMark, th: cellMark, td: cellMark };

type SectionDraft = {
  readonly anchor: string;
  /** For an `h3` section, the heading of its `h2` section. */
  readonly parent?: string | undefined;
  readonly heading: string;
  text: string;
  /** Whether all of the text so far is in list items that have a link. Undefined until there is text. */
  isLinkList?: boolean;
  /** Extra search terms for the section, which are not displayed. */
  readonly also?: string | undefined;
  /** The English anchors of the next heading, which become its extra search terms. */
  nextHeadingAliases?: string | undefined;
};

type SectionCollector = {
  /** The page's `h1` element. */
  readonly title: Node;
  /** The elements that begin a section. */
  readonly headings: readonly string[];
  readonly sections: SectionDraft[];
};

/** The elements that enclose a node. */
type Ancestry = {
  readonly isCode: boolean;
  /** Whether the node is in a list item that has a link, or in the label of a list. */
  readonly isLinkItem: boolean;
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
  const main: Node = querySelector(parseHtml(page.slice(start)), "main");
  const title: Node | null = querySelector(main, "h1");
  if (title === null) return [];
  // The URL's slug is a useful search term, because it often contains the page's subject or original title.
  const slug = /^(?:blog|demos|notes|docs)\/(.+)\/$/.exec(url)?.[1];
  const label = /class="docs-sidebar".*?aria-current="page">([^<]*)/s.exec(page)?.[1];
  const also = normalizeText(`${slug?.replaceAll(/[-/]/g, " ") ?? ""} ${label ?? ""}`) || undefined;
  const group = findGroup(main);
  const fullTitle = addSubject(getText(title), page);
  const sections: SectionDraft[] = [{ anchor: "", heading: "", text: "", also }];
  const isUntranslated =
    title.type === ELEMENT_NODE && title.attributes["lang"] === defaultLanguage;
  const headings = url.startsWith("docs/") ? ["h2", "h3"] : ["h2"];
  collectSections(main, { title, headings, sections }, { isCode: false, isLinkItem: false });
  return sections
    .map(({ anchor, parent, heading, text, isLinkList, also }) => ({
      address: `${url}${anchor}`,
      group,
      title: fullTitle,
      parent,
      heading,
      text: formatRows(text),
      also,
      ...(isLinkList ? { isLinkList } : {}),
      ...(isUntranslated ? { lang: defaultLanguage } : {}),
    }))
    .filter(({ text, heading }) => text !== "" || heading !== "");
}

/** Puts a post's subject before its title. Only the page's metadata has both. */
function addSubject(title: string, page: string): string {
  const fullTitle = normalizeText(
    /<meta property="og:title" content="([^"]*)"/.exec(page)?.[1] ?? "",
  );
  return fullTitle.endsWith(title) ? fullTitle : title;
}

/** Returns the last item of the page's breadcrumb trail, unless that is the home page. */
function findGroup(main: Node): string | undefined {
  const last = querySelectorAll(main, ".crumbs li").slice(1).at(-1);
  return last && getText(last);
}

function collectSections(node: Node, collector: SectionCollector, ancestry: Ancestry): void {
  const { title, headings, sections } = collector;
  if (node.type === TEXT_NODE) appendText(sections, node.value, ancestry.isLinkItem);
  if (node.type !== ELEMENT_NODE || node === title || isExcluded(node)) return;
  const id = node.attributes["id"];
  const currentSection = sections.at(-1);
  if (headings.includes(node.name) && id !== undefined) {
    sections.push({
      anchor: `#${id}`,
      parent: node.name === "h3" ? (currentSection?.parent ?? currentSection?.heading) : undefined,
      heading: getText(node),
      text: "",
      also: currentSection?.nextHeadingAliases,
    });
    return;
  }
  // An element with the class "formerly" gives a translated heading its English anchor.
  if (node.attributes["class"] === "formerly" && currentSection !== undefined) {
    currentSection.nextHeadingAliases = [
      currentSection.nextHeadingAliases,
      id?.replaceAll("-", " "),
    ]
      .filter(Boolean)
      .join(" ");
  }
  // In code, spans only style the tokens, so they do not separate words.
  const separator =
    ancestry.isCode || inlineElements.has(node.name) ? "" : (tableMarks[node.name] ?? " ");
  appendText(sections, separator);
  const inner = enterElement(ancestry, node);
  for (const child of node.children) collectSections(child, collector, inner);
  appendText(sections, separator);
}

function enterElement({ isCode, isLinkItem }: Ancestry, node: ElementNode): Ancestry {
  return {
    isCode: isCode || node.name === "pre" || node.name === "code",
    isLinkItem: isLinkItem || (node.name === "li" && hasLink(node)) || isListLabel(node),
  };
}

/** Checks for a paragraph that is all bold, such as "Guides" in the documentation's index. */
function isListLabel({ name, children }: ElementNode): boolean {
  return name === "p" && children.every((it) => it.type === ELEMENT_NODE && it.name === "strong");
}

function hasLink(node: Node): boolean {
  return node.type === ELEMENT_NODE && (node.name === "a" || node.children.some(hasLink));
}

function appendText(sections: readonly SectionDraft[], text: string, isLinkItem = false): void {
  const currentSection = sections.at(-1);
  if (currentSection === undefined) return;
  currentSection.text += text;
  if (text.trim() !== "")
    currentSection.isLinkList = isLinkItem && currentSection.isLinkList !== false;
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

/** Puts each table row on its own line, with a dot between its cells. */
function formatRows(text: string): string {
  const formatRow = (row: string) =>
    row.split(cellMark).map(normalizeText).filter(Boolean).join(" · ");
  return text.split(rowMark).map(formatRow).filter(Boolean).join("\n");
}

function normalizeText(text: string): string {
  return decodeHTMLStrict(text)
    .replaceAll(/[●✕]/g, "")
    .replaceAll(/\s+/g, " ")
    .replaceAll(/ (?=[.,;:] |[。、])/g, "")
    .trim();
}
