import type { Region } from "../tree/source.ts";
import { getLineAndColumn } from "../tree/source.ts";
import { displayWidth } from "./display-width.ts";

const tabStop = 4;

/**
 * The maximum length of each of the three parts of an excerpt (before, inside and after the region), in UTF-16 code
 * units. The rest is replaced by `…`.
 */
const excerptLengthMax = 400;

/**
 * Returns the first line of a region with carets under it, and a note if the region continues below. Tabs are shown as
 * spaces so that the carets line up. A long line is truncated.
 */
export function formatSnippet(text: string, region: Region): readonly string[] {
  const { line, column } = getLineAndColumn(text, region.start);
  const lineStart = region.start - (column - 1);
  const lineEnd = findLineEnd(text, lineStart);
  const excerptStart = Math.max(lineStart, region.start - excerptLengthMax);
  const markedEnd = Math.min(region.end, lineEnd, region.start + excerptLengthMax);
  const excerptEnd = Math.min(lineEnd, markedEnd + excerptLengthMax);
  const before = makeVisible(text.slice(excerptStart, region.start), 0);
  const prefix = excerptStart > lineStart ? `… ${before}` : before;
  const widthBefore = displayWidth(prefix);
  const visibleText = makeVisible(text.slice(region.start, markedEnd), widthBefore);
  const gutter = `${line} | `;
  const blankGutter = `${" ".repeat(String(line).length)} | `;
  const carets = "^".repeat(Math.max(1, displayWidth(visibleText.trimEnd())));
  const lastLine = getLineAndColumn(text, Math.max(region.start, region.end - 1)).line;
  const continuationNote = lastLine > line ? ` to line ${lastLine}` : "";
  const after = makeVisible(
    text.slice(markedEnd, excerptEnd),
    widthBefore + displayWidth(visibleText),
  );
  const ellipsis = excerptEnd < lineEnd ? " …" : "";
  return [
    `${gutter}${prefix}${visibleText}${after}${ellipsis}`.trimEnd(),
    `${blankGutter}${" ".repeat(widthBefore)}${carets}${continuationNote}`,
  ];
}

function findLineEnd(text: string, from: number): number {
  const end = text.indexOf("\n", from);
  return end === -1 ? text.length : end;
}

/** Expands tabs, and replaces control and bidirectional characters by a visible sign. */
function makeVisible(text: string, column: number): string {
  let visibleText = "";
  let width = column;
  for (const character of text) {
    const replacement = getReplacement(character, width);
    visibleText += replacement;
    width += displayWidth(replacement);
  }
  return visibleText;
}

function getReplacement(character: string, column: number): string {
  if (character === "\t") return " ".repeat(tabStop - (column % tabStop));
  if (character === "\r") return "";
  return /[\p{Cc}\p{Bidi_Control}]/u.test(character) ? "\ufffd" : character;
}
