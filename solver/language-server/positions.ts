import { fileURLToPath, pathToFileURL } from "node:url";
import type { Position, Range } from "vscode-languageserver";
import { getLineAndColumn, type Region } from "../bosatsu/tree/source.ts";

// Converts between the protocol's URIs and positions and the compiler's paths and offsets.

/** Returns the path for a document URI, or `undefined` if it is not a file URI. */
export function uriToPath(uri: string): string | undefined {
  if (!uri.startsWith("file:")) return undefined;
  return fileURLToPath(uri).replaceAll("\\", "/");
}

export function pathToUri(path: string): string {
  return pathToFileURL(path).href;
}

/** Returns the offset of a position. A position past the end of a line is clamped to the line's end. */
export function positionToOffset(text: string, { line, character }: Position): number {
  let start = 0;
  for (let lineIndex = 0; lineIndex < line; lineIndex += 1) {
    const newlineIndex = text.indexOf("\n", start);
    if (newlineIndex === -1) return text.length;
    start = newlineIndex + 1;
  }
  const end = text.indexOf("\n", start);
  return Math.min(start + character, end === -1 ? text.length : end);
}

export function regionToRange(text: string, { start, end }: Region): Range {
  return { start: offsetToPosition(text, start), end: offsetToPosition(text, end) };
}

function offsetToPosition(text: string, offset: number): Position {
  const { line, column } = getLineAndColumn(text, offset);
  return { line: line - 1, character: column - 1 };
}
