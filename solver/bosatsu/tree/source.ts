/** One file of Bosatsu text. `path` is what the user typed, with `/` as separator; it goes into messages. */
export type Source = { readonly path: string; readonly text: string };

/** A source with the bytes that its text was decoded or generated from. Results record their digest. */
export type SourceFile = Source & { readonly bytes?: Uint8Array | undefined };

/**
 * Normalizes a source for parsing: removes a leading byte order mark, and converts all line endings to LF. Lines and
 * columns still match what an editor shows.
 */
export function normalizeSource({ path, text }: Source): Source {
  const withoutBom = text.startsWith("\uFEFF") ? text.slice(1) : text;
  return {
    path,
    text: withoutBom.includes("\r") ? withoutBom.replaceAll(/\r\n?/g, "\n") : withoutBom,
  };
}

/** A half-open range `[start, end)` of a source, in UTF-16 code units, as JavaScript strings count. */
export type Region = { readonly start: number; readonly end: number };

/** A location that a message can point to: a region of a file. */
export type SourceLocation = { readonly path: string; readonly region: Region };

/** A one-based line and column, for display. */
export type Position = { readonly line: number; readonly column: number };

/** Returns the line and column of an offset. A line ends at `\n` only. */
export function getLineAndColumn(text: string, offset: number): Position {
  const starts = getLineStarts(text);
  let low = 0;
  let high = starts.length;
  while (high - low > 1) {
    const middle = (low + high) >> 1;
    if ((starts[middle] ?? 0) <= offset) low = middle;
    else high = middle;
  }
  return { line: low + 1, column: offset - (starts[low] ?? 0) + 1 };
}

let lineStartCache: { readonly text: string; readonly starts: readonly number[] } = {
  text: "",
  starts: [0],
};

/** Returns the offsets at which lines start, cached for the last text. */
function getLineStarts(text: string): readonly number[] {
  if (lineStartCache.text !== text) {
    const starts = [0];
    for (let offset = text.indexOf("\n"); offset !== -1; offset = text.indexOf("\n", offset + 1)) {
      starts.push(offset + 1);
    }
    lineStartCache = { text, starts };
  }
  return lineStartCache.starts;
}
