// Compares a marker's text with its result as a reader would. A formatter such as Prettier pads tables, wraps lines
// and changes escapes, and none of that makes a figure stale.
import { isDeepStrictEqual } from "node:util";
import { type Marker, prettierIgnore } from "./find-markers.ts";
import { isJson, listJsonTokens } from "./json-tokens.ts";
import { type MarkdownNode, parseMarkdown } from "./markdown-layout.ts";
import {
  escapeBraces,
  escapeHtmlOpeners,
  type MarkerContent,
  renderContent,
  toOneLine,
} from "./render-value.ts";

/** Returns whether the text between a marker's comments displays the content, however it is formatted. */
export function showsContent(content: MarkerContent, marker: Marker, page: string): boolean {
  const node = marker.block?.node;
  const shown = page.slice(marker.start, marker.end);
  if (content.kind === "markdown") {
    const indentation = new RegExp(`^[ \\t>]{0,${marker.indentation.length}}`, "gm");
    const unindented = shown.replaceAll(/\r\n?/g, "\n").replaceAll(indentation, "");
    return encodeStructure(unindented) === encodeStructure(content.text);
  }
  const isEvaluated = /(?<!\\)(?:\\\\)*(?:\{|<(?!\s))/.test(shown.replace(prettierIgnore, ""));
  if (marker.isMdx && content.kind !== "code" && isEvaluated) return false;
  if (content.kind === "table") {
    if (node?.type !== "table") return false;
    const cells = node.children.map((row) => row.children.map((cell) => getText(cell)?.trim()));
    const rows = content.rows.map((row) => row.map((cell) => collapse(toOneLine(cell)).trim()));
    return isDeepStrictEqual(cells, rows);
  }
  if (content.kind === "code") {
    if (node?.type !== "code") return false;
    const normalize = node.lang === "json" && isJson(content.text) ? listJsonTokens : trimLines;
    return normalize(node.value) === normalize(content.text);
  }
  const value = collapse(toOneLine(content.text));
  if (marker.isInHtml) {
    const forms = [
      escapeBraces(escapeHtmlOpeners(value)),
      collapse(renderContent(content, marker, page)),
    ];
    return forms.includes(escapeBraces(collapse(shown)));
  }
  const quoteMarks = marker.indentation.includes(">") ? /[\r\n][\s>]*/g : /[\r\n]\s*/g;
  // The full stops keep white space at both ends, and keep the value from starting a block.
  const [paragraph] = parseMarkdown(`.${shown.replaceAll(quoteMarks, " ")}.`);
  return paragraph !== undefined && getText(paragraph) === `.${value}.`;
}

/** Encodes the syntax tree of a Markdown text, without its positions and line wrapping. */
function encodeStructure(markdown: string): string {
  return JSON.stringify(parseMarkdown(markdown), (key, value) => {
    if (key === "position") return undefined;
    return value?.type === "text" ? collapse(value.value) : value;
  });
}

/** Returns the text of a paragraph or cell, or undefined if it has markup. A bare URL is a link without a position. */
function getText(node: MarkdownNode): string | undefined {
  if (node.type === "text") return collapse(node.value);
  const isBareUrl = node.type === "link" && node.position === undefined;
  if (node.type !== "paragraph" && node.type !== "tableCell" && !isBareUrl) return undefined;
  const parts = "children" in node ? node.children.map(getText) : [];
  return parts.includes(undefined) ? undefined : parts.join("");
}

function collapse(text: string): string {
  return text.replaceAll(/[ \t\r\n]+/g, " ");
}

function trimLines(text: string): string {
  const lines = text.trimEnd().split(/\r\n?|\n/);
  return lines.map((line) => line.trimEnd()).join("\n");
}
