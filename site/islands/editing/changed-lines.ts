import type { TextChange } from "../../editor/open-editor.ts";

/**
 * Returns the changes that turn one text into another. If both have the same number of lines, there is one change per
 * differing line, so that the cursor stays on its line. Otherwise one change covers everything from the first to the
 * last difference.
 */
export function diffLines(before: string, after: string): readonly TextChange[] {
  const [oldLines, newLines] = [before.split("\n"), after.split("\n")];
  if (oldLines.length !== newLines.length) return [diffRange(before, after)];
  const changes: TextChange[] = [];
  let start = 0;
  for (const [index, line] of oldLines.entries()) {
    const region = { start, end: start + line.length };
    const text = newLines[index] ?? "";
    if (text !== line) changes.push({ region, text });
    start = region.end + 1;
  }
  return changes;
}

function diffRange(before: string, after: string): TextChange {
  const minLength = Math.min(before.length, after.length);
  let start = 0;
  while (start < minLength && before[start] === after[start]) start += 1;
  let suffixLength = 0;
  while (
    suffixLength < minLength - start &&
    before.at(-1 - suffixLength) === after.at(-1 - suffixLength)
  )
    suffixLength += 1;
  return {
    region: { start, end: before.length - suffixLength },
    text: after.slice(start, after.length - suffixLength),
  };
}
