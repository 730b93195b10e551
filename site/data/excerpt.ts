import type { Result } from "@receipts/formats/result.ts";

/** A range of lines from a file, with the first and last line numbers. */
type Excerpt = { readonly text: string; readonly first: number; readonly last: number };

export type ExcerptResult = Result<Excerpt, string>;

/**
 * Extracts a range of lines. It starts at the line that contains `from`, and ends at the next line that equals `to`
 * or, if there is none, at the next line that contains `to`. `from` must be unique in the file, so that an excerpt
 * cannot silently move when the file changes.
 */
export function extractExcerpt(text: string, from: string, to: string): ExcerptResult {
  const lines = text.split("\n");
  const starts = lines.flatMap((line, index) => (line.includes(from) ? [index] : []));
  const [start] = starts;
  if (start === undefined) return { ok: false, error: `no line contains "${from}"` };
  if (starts.length > 1) {
    return { ok: false, error: `${starts.length} lines contain "${from}"; name one` };
  }
  const rest = lines.slice(start);
  const exactMatchOffset = rest.indexOf(to);
  const endOffset =
    exactMatchOffset < 0 ? rest.findIndex((line) => line.includes(to)) : exactMatchOffset;
  if (endOffset < 0) return { ok: false, error: `no line from ${start + 1} on contains "${to}"` };
  const selected = lines.slice(start, start + endOffset + 1);
  return {
    ok: true,
    value: { text: dedent(selected).join("\n"), first: start + 1, last: start + endOffset + 1 },
  };
}

/** Removes the indentation that all lines share. */
function dedent(lines: readonly string[]): readonly string[] {
  const indents = lines
    .filter((line) => line.trim() !== "")
    .map((line) => line.length - line.trimStart().length);
  const indent = indents.length === 0 ? 0 : Math.min(...indents);
  return lines.map((line) => line.slice(indent));
}
