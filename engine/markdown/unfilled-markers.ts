// Finds the markers that are not filled, although some renderers show them as prose.
import { classifyFence } from "./directives.ts";
import { findMarkers, formatExample } from "./find-markers.ts";
import { createLineFinder, findPart, type MarkdownLayout, parseLayout } from "./markdown-layout.ts";
import {
  findForeignMarkers,
  markerStart,
  type PageFormat,
  parseMarkerComment,
  restMarkerStart,
} from "./marker-syntax.ts";
import type { UnfilledMarker } from "./pair-comments.ts";
import { findRestMarkers } from "./rest-markers.ts";

export function findUnfilledMarkers(
  text: string,
  format: PageFormat | "notebook",
): readonly UnfilledMarker[] {
  if (format === "rest") return findRestMarkers(text).unfilled;
  if (format === "notebook") {
    // A notebook has each line of a cell in a JSON string on a line of its own.
    const markdown = text.replaceAll(/^ *"|(?:\\n)?",?\r?$/gm, "");
    const message = "markers in notebooks cannot be filled. Move the figure to a .md file";
    return findMarkers(markdown).markers.map(({ id, line }) => ({ id, line, message }));
  }
  const layout = parseLayout(text, { isMdx: format === "mdx" });
  const getLine = createLineFinder(text);
  const inCode = [...text.matchAll(markerStart), ...text.matchAll(restMarkerStart)].flatMap(
    ({ index }) => {
      const comment = parseMarkerComment(text, index);
      const place = describeDoubtfulCode(text, layout, index);
      if (place === undefined || comment.kind !== "open") return [];
      const message = `the marker cannot be filled, because it is in ${place}`;
      return [{ id: comment.target.id, line: getLine(index), message }];
    },
  );
  const inRest = [...text.matchAll(restMarkerStart)].flatMap(({ index: at }) => {
    const comment = parseMarkerComment(text, at);
    return comment.kind === "open" ? [{ id: comment.target.id, at }] : [];
  });
  const code = [...layout.fencedCode, ...layout.indentedCode, ...layout.inlineCode];
  const message = `a marker cannot be filled in this kind of comment. Write it as ${formatExample(format === "mdx")}`;
  const foreign = [...inRest, ...findForeignMarkers(text)]
    .filter(({ at }) => findPart(code, at) === undefined)
    .map(({ id, at }) => ({ id, line: getLine(at), message }));
  return [...inCode, ...foreign];
}

/** Describes the code block at an offset if some renderers show it as prose, and says what to do. */
function describeDoubtfulCode(
  text: string,
  layout: MarkdownLayout,
  at: number,
): string | undefined {
  if (findPart(layout.indentedCode, at) !== undefined) {
    return "an indented code block. Indent it less or, if it is an example, put it in a fenced code block";
  }
  const fenced = findPart(layout.fencedCode, at);
  if (fenced === undefined) return undefined;
  const source = text.slice(fenced.start, fenced.end);
  const [fence = ""] = /^(?:`+|~+)/.exec(source) ?? [];
  if (!source.trimEnd().endsWith(fence)) return "a code block that is not closed. Close its fence";
  return classifyFence(source) === "unknown"
    ? "a directive whose content may not be Markdown. If it is, use a ::: fence. Otherwise move the marker out"
    : undefined;
}
