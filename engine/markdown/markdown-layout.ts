// Finds the parts of a Markdown text that affect markers. The syntax is GitHub Flavored Markdown, with the indented
// containers of MkDocs and the fenced directives of MyST.
import { fromMarkdown } from "mdast-util-from-markdown";
import { gfmFromMarkdown } from "mdast-util-gfm";
import { gfm } from "micromark-extension-gfm";
import { classifyFence } from "./directives.ts";

export type MarkdownNode = ReturnType<typeof fromMarkdown>["children"][number];

/** Offsets in the text; `end` is exclusive. */
export type Range = { readonly start: number; readonly end: number };

export type LocatedNode = Range & { readonly node: MarkdownNode };

type PlacedNode = { readonly node: MarkdownNode; readonly place: "root" | "nested" | "inline" };

/** MDX has neither indented code nor HTML blocks. */
type Syntax = { readonly hasIndentedCode?: boolean; readonly isMdx?: boolean };

type PartKind =
  /** A fenced block whose content is Markdown, such as a note. */
  | "directive"
  | "fencedCode"
  | "indentedCode"
  | "inlineCode"
  | "table"
  | "paragraph"
  | "htmlBlock"
  /** HTML that GitHub takes for an indented code block, and MkDocs for HTML. */
  | "indentedHtml"
  /** A block in a list item, block quote, footnote, admonition, tab or definition. */
  | "nestedBlock"
  /** Emphasis, a link or an image. */
  | "inlineMarkup";

export type MarkdownLayout = Readonly<Record<PartKind, LocatedNode[]>>;

/** The first characters of an admonition (`!!! note`, `???+ note`) or of a tab (`=== "Linux"`). */
const containerStart = /^([ \t>]*)((?:!!!|\?\?\?\+?)(?= ?[\w"-])|===[+!]{0,2}(?= +"))(.{0,3})/gm;

/** The indentation, quote marks, bullets and labels before the content of a line. */
const linePrefix = /^(?:[ \t>]|(?:[-*+:]|\d+[.)])(?=[ \t])|\[\^[^\]\s]+\]:[ \t]*)*/;

/** A tag of an element that contains blocks and must be closed. */
const containerTag =
  /<(\/?)(?:article|aside|blockquote|center|details|div|dl|figure|footer|header|main|nav|ol|section|table|ul)(?=[\s>])/gi;

export function parseLayout(text: string, { isMdx = false } = {}): MarkdownLayout {
  const layout: MarkdownLayout = {
    directive: [],
    fencedCode: [],
    indentedCode: [],
    inlineCode: [],
    table: [],
    paragraph: [],
    htmlBlock: [],
    indentedHtml: [],
    nestedBlock: [],
    inlineMarkup: [],
  };
  // The asterisks of an MDX comment are no emphasis.
  const source = rewriteContainers(text).replaceAll(/\{\/\* ?\/?receipts\b.*?\*\/\}/g, (comment) =>
    comment.replaceAll("*", "/"),
  );
  let openElements = 0;
  const add = (kind: PartKind, part: LocatedNode): void => {
    const content = source.slice(part.start, part.end);
    if (
      kind === "indentedCode" &&
      (openElements > 0 || /^\s*<\/?[a-z][\w-]*[\s/>]/i.test(content))
    ) {
      layout.indentedHtml.push(part);
      visitParts(content, { offset: part.start, hasIndentedCode: false }, add);
      return;
    }
    if (kind === "fencedCode" && classifyFence(content) === "prose") {
      layout.directive.push(part);
      const offset = findLineStart(source, part.start);
      const prefix = source.slice(offset, part.start);
      const hasIndentedCode = !/ {4}|\t/.test(prefix);
      visitParts(prefix + removeFences(content), { offset, hasIndentedCode, isMdx }, add);
      return;
    }
    layout[kind].push(part);
    for (const [, slash] of kind === "htmlBlock" ? content.matchAll(containerTag) : []) {
      openElements = Math.max(0, openElements + (slash === "" ? 1 : -1));
    }
  };
  // The parser's offsets do not count a byte order mark.
  const offset = text.startsWith("\ufeff") ? 1 : 0;
  visitParts(source.slice(offset), { offset, isMdx }, add);
  return layout;
}

export function parseMarkdown(text: string, syntax: Syntax = {}): MarkdownNode[] {
  const { hasIndentedCode = true, isMdx = false } = syntax;
  // Escapes do not work in a bare URL on GitHub, but they do in other renderers.
  const disabled = ["protocolAutolink", "wwwAutolink", "emailAutolink"];
  if (isMdx || !hasIndentedCode) disabled.push("codeIndented");
  if (isMdx) disabled.push("htmlFlow");
  const extensions = [gfm(), { disable: { null: disabled } }];
  return fromMarkdown(text, { extensions, mdastExtensions: [gfmFromMarkdown()] }).children;
}

export function findPart(parts: readonly LocatedNode[], at: number): LocatedNode | undefined {
  return parts.findLast(({ start, end }) => start <= at && at < end);
}

/** Returns the text that must start a new line for it to stay in the list item, quote or admonition at an offset. */
export function getIndentation(text: string, layout: MarkdownLayout, at: number): string {
  const block = findPart(layout.nestedBlock, at);
  if (block === undefined) return "";
  const line = text.slice(findLineStart(text, block.start), at);
  const [prefix = ""] = linePrefix.exec(line) ?? [];
  return prefix.replaceAll(/\[\^.*?\]:[ \t]*/g, "    ").replaceAll(/[^\t>]/g, " ");
}

export function findLineStart(text: string, at: number): number {
  let start = at;
  while (start > 0 && !"\r\n\ufeff".includes(text.charAt(start - 1))) start -= 1;
  return start;
}

/** Returns a function from an offset to its line number. */
export function createLineFinder(text: string): (at: number) => number {
  const ends = [...text.matchAll(/\r\n?|\n/g)].map(({ index }) => index);
  return (at) => {
    let [low, high] = [0, ends.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((ends[middle] ?? at) < at) low = middle + 1;
      else high = middle;
    }
    return low + 1;
  };
}

/**
 * Rewrites each admonition, tab and definition as a list item, whose content is indented in the same way. A title
 * becomes a heading, which ends with its line. All offsets stay the same.
 */
function rewriteContainers(text: string): string {
  const bom = text.startsWith("\ufeff") ? "\ufeff" : "";
  const rewritten = text
    .slice(bom.length)
    .replaceAll(containerStart, (_, prefix: string, sign: string, rest: string) => {
      const { length } = sign + rest;
      return prefix + "-   # ".padEnd(length).slice(0, length);
    })
    .replaceAll(/^([ \t>]*):(?=[ \t]+\S)/gm, "$1-");
  return bom + rewritten;
}

/** Rewrites the first line of a fenced block as a heading, and its closing fence as a rule. All offsets stay the same. */
function removeFences(block: string): string {
  const [fence = ""] = /^(?:`+|~+)/.exec(block) ?? [];
  return ("#".padEnd(fence.length) + block.slice(fence.length)).replace(
    new RegExp(`(?<=[\\r\\n][ \\t>]*)${fence}+(?=[ \\t]*$)`),
    (closing) => "_".repeat(closing.length),
  );
}

/** Calls `add` for each part of a text, in document order. */
function visitParts(
  text: string,
  { offset, ...syntax }: Syntax & { readonly offset: number },
  add: (kind: PartKind, part: LocatedNode) => void,
): void {
  const pending = parseMarkdown(text, syntax)
    .map((node): PlacedNode => ({ node, place: "root" }))
    .reverse();
  for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
    const { node, place } = next;
    const [start, end] = [node.position?.start.offset ?? 0, node.position?.end.offset ?? 0];
    const part = { node, start: start + offset, end: end + offset };
    const kind = getPartKind(node, text.charAt(start), place === "inline");
    if (place === "nested") add("nestedBlock", part);
    if (kind !== undefined) add(kind, part);
    for (const child of listChildren(next).toReversed()) pending.push(child);
  }
}

function listChildren({ node, place }: PlacedNode): readonly PlacedNode[] {
  const isInline = place === "inline" || ["paragraph", "heading", "table"].includes(node.type);
  const children = "children" in node ? node.children : [];
  return children.map((child) => ({ node: child, place: isInline ? "inline" : "nested" }));
}

function getPartKind(
  { type }: MarkdownNode,
  first: string,
  isInline: boolean,
): PartKind | undefined {
  if (type === "code") return first === "`" || first === "~" ? "fencedCode" : "indentedCode";
  if (type === "inlineCode" || type === "table" || type === "paragraph") return type;
  if (type === "html") return isInline ? undefined : "htmlBlock";
  // A link that starts with another character is an autolink.
  const isMarkup =
    type === "link" ? first === "[" : /^(?:emphasis|strong|delete|image)$/.test(type);
  return isMarkup ? "inlineMarkup" : undefined;
}
