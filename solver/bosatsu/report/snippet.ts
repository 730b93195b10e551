import type { Region } from "../tree/source.ts";
import { getLineAndColumn } from "../tree/source.ts";
import { displayWidth } from "./display-width.ts";

const tabStop = 4;

/** How much of a line is shown before a region, of it, and after it, in UTF-16 code units. */
const excerptLengthMax = 400;

/**
 * Returns the first line of a region with carets under it, and a note if the region continues below. Tabs are shown as
 * spaces so that the carets line up. A long line is truncated.
 */
export function formatSnippet(text: string, region: Region): readonly string[] {
  const { line, column } = getLineAndColumn(text, region.start);
  const lineStart = region.start - (column - 1);
  const lineEnd = endOfLine(text, lineStart);
  const shownStart = Math.max(lineStart, region.start - excerptLengthMax);
  const markedEnd = Math.min(region.end, lineEnd, region.start + excerptLengthMax);
  const shownEnd = Math.min(lineEnd, markedEnd + excerptLengthMax);
  const before = makeVisible(text.slice(shownStart, region.start), 0);
  const shownBefore = shownStart > lineStart ? `… ${before}` : before;
  const widthBefore = displayWidth(shownBefore);
  const visibleText = makeVisible(text.slice(region.start, markedEnd), widthBefore);
  const gutter = `${line} | `;
  const empty = `${" ".repeat(String(line).length)} | `;
  const carets = "^".repeat(Math.max(1, displayWidth(visibleText.trimEnd())));
  const last = getLineAndColumn(text, Math.max(region.start, region.end - 1)).line;
  const more = last > line ? ` to line ${last}` : "";
  const after = makeVisible(
    text.slice(markedEnd, shownEnd),
    widthBefore + displayWidth(visibleText),
  );
  const cut = shownEnd < lineEnd ? " …" : "";
  return [
    `${gutter}${shownBefore}${visibleText}${after}${cut}`.trimEnd(),
    `${empty}${" ".repeat(widthBefore)}${carets}${more}`,
  ];
}

function endOfLine(text: string, from: number): number {
  const end = text.indexOf("\n", from);
  return end === -1 ? text.length : end;
}

/** Expands tabs, and replaces control and bidirectional characters by a visible sign. */
function makeVisible(text: string, column: number): string {
  let visibleText = "";
  let width = column;
  for (const character of text) {
    const sign = getReplacement(character, width);
    visibleText += sign;
    width += displayWidth(sign);
  }
  return visibleText;
}

function getReplacement(character: string, column: number): string {
  if (character === "\t") return " ".repeat(tabStop - (column % tabStop));
  if (character === "\r") return "";
  return /[\p{Cc}\p{Bidi_Control}]/u.test(character) ? "\ufffd" : character;
}
