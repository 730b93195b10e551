import { fileURLToPath, pathToFileURL } from "node:url";
import type { Position, Range } from "vscode-languageserver";
import { positionAt, type Region } from "../bosatsu/tree/source.ts";

// Converts between the protocol's URIs and positions and the compiler's paths and offsets.

/** Returns the path of a document of an editor; `undefined` for one that is no file. */
export function pathOf(uri: string): string | undefined {
  if (!uri.startsWith("file:")) return undefined;
  return fileURLToPath(uri).replaceAll("\\", "/");
}

export function uriOf(path: string): string {
  return pathToFileURL(path).href;
}

/** Returns the offset of a position in a text; past the end of a line it is that end. */
export function offsetAt(text: string, { line, character }: Position): number {
  let start = 0;
  for (let before = 0; before < line; before += 1) {
    const next = text.indexOf("\n", start);
    if (next === -1) return text.length;
    start = next + 1;
  }
  const end = text.indexOf("\n", start);
  return Math.min(start + character, end === -1 ? text.length : end);
}

export function rangeOf(text: string, { start, end }: Region): Range {
  return { start: editorPosition(text, start), end: editorPosition(text, end) };
}

function editorPosition(text: string, offset: number): Position {
  const { line, column } = positionAt(text, offset);
  return { line: line - 1, character: column - 1 };
}
