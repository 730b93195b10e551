import { failBuild } from "receipts/presentation/fail-build.ts";
import type { LineRange } from "receipts/results/listing.ts";

/** Matches `#region NAME` or `#endregion`, alone or in a comment. Python's formatters put a space after the `#`. */
const boundaryPattern =
  /^\s*(?:(?:\/\/+|\{?\/\*+|\(\*|<!--|--|#+|;+|%+|::|REM)\s*)?#\s?(?:pragma )?(end ?)?region(?![\w:])(.*?)(?:\*\/\}?|\*\)|-->)?\s*$/i;

/** Returns the lines between the comments of a region. Fails the build unless there is exactly one such region. */
export function findRegion(lines: readonly string[], region: string, usage?: string): LineRange {
  const boundaries = lines.flatMap((text, index) => {
    const [comment, end, name = ""] = boundaryPattern.exec(text) ?? [];
    return comment === undefined
      ? []
      : { line: index + 1, isEnd: end !== undefined, name: name.trim() };
  });
  const starts = boundaries.filter(({ isEnd }) => !isEnd);
  const [start, repeated] = starts.filter(({ name }) => name === region);
  if (start === undefined) {
    const names = starts.map(({ name }) => name).join(", ") || "none";
    return failBuild(usage, `the file has no comment "#region ${region}". Its regions: ${names}`);
  }
  if (repeated !== undefined)
    failBuild(
      usage,
      `lines ${start.line} and ${repeated.line} both start the region ${region}. Rename one`,
    );
  let depth = 0;
  for (const { line, isEnd, name } of boundaries.slice(boundaries.indexOf(start))) {
    depth += isEnd ? -1 : 1;
    if (!isEnd || (depth > 0 && name !== region)) continue;
    // Regions may overlap if their ends are named.
    if (name !== region && name !== "" && starts.some((other) => other.name === name)) continue;
    if (line === start.line + 1)
      failBuild(usage, `the region ${region} is empty. Put its comments around the code`);
    return [start.line + 1, line - 1];
  }
  return failBuild(
    usage,
    `the region ${region} in line ${start.line} is not closed. Add the comment "#endregion"`,
  );
}
