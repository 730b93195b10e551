import { type FoundMarkers, findMarkers, type Marker, type MarkerProblem } from "./find-markers.ts";
import {
  createLineFinder,
  findLineStart,
  findPart,
  type MarkdownLayout,
  parseLayout,
} from "./markdown-layout.ts";
import { markerStart, parseMarkerComment } from "./marker-syntax.ts";

const startsLine =
  "the line starts with a comment, which makes it an HTML block: GitHub does not render its Markdown, and Hugo omits it. Put a word or &#8203; before the comment";
const breaksMarkup =
  "the marker breaks the emphasis, link or HTML tag around it. Put spaces around the emphasis, or move the marker out of the address or attribute";

/** Returns a warning for each marker that is not checked although it may be no example, or that breaks its line. */
export function findMarkerWarnings(text: string): readonly MarkerProblem[] {
  const found = findMarkers(text);
  const warnings = [...findUncheckedMarkers(text, found.layout), ...findBrokenLines(text, found)];
  const byLine = new Map(warnings.toReversed().map((warning) => [warning.line, warning]));
  return [...byLine.values()].sort((left, right) => left.line - right.line);
}

function findUncheckedMarkers(text: string, layout: MarkdownLayout): readonly MarkerProblem[] {
  const getLine = createLineFinder(text);
  return [...text.matchAll(markerStart)].flatMap(({ index: at }) => {
    const place = describeDoubtfulCode(text, layout, at);
    if (place === undefined || parseMarkerComment(text, at).kind !== "open") return [];
    return [{ line: getLine(at), message: `the marker is not checked, because it is in ${place}` }];
  });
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
  // MyST and mdBook write admonitions as fenced blocks.
  const isDirective = /^(?:`+|~+)\s*(?:\{(?!code)[a-z][\w-]*\}|admonish)/.test(source);
  return isDirective ? "a fenced directive. Use a ::: fence, or move the marker out" : undefined;
}

function findBrokenLines(
  text: string,
  { markers, layout }: FoundMarkers,
): readonly MarkerProblem[] {
  const values = markers.filter(({ pointer }) => pointer !== undefined);
  const losingMarkup = findMarkersThatLoseMarkup(text, values, layout);
  return values.flatMap((marker) => {
    const { line, outer } = marker;
    const html = findPart(layout.htmlBlock, outer.start);
    const startsWithComment =
      html !== undefined && /^\s*<!--/.test(text.slice(html.start, html.end));
    if (startsWithComment && findPart(layout.indentedHtml, outer.start) === undefined) {
      return [{ line, message: startsLine }];
    }
    const before = text.slice(findLineStart(text, outer.start), outer.start);
    const isInAttribute = /^[a-z][^>]*=(?:"[^">]*|'[^'>]*)$/i.test(
      before.split("<").slice(1).at(-1) ?? "",
    );
    return isInAttribute || losingMarkup.has(marker) ? [{ line, message: breaksMarkup }] : [];
  });
}

/** Returns the markers that would be inside more emphasis, links and images if their comments were not there. */
function findMarkersThatLoseMarkup(
  text: string,
  markers: readonly Marker[],
  layout: MarkdownLayout,
): ReadonlySet<Marker> {
  if (markers.length === 0) return new Set();
  let [plain, copied] = ["", 0];
  const offsets = markers.map(({ outer }) => {
    plain += `${text.slice(copied, outer.start)}0`;
    copied = outer.end;
    return plain.length - 1;
  });
  const plainLayout = parseLayout(plain + text.slice(copied));
  const countMarkup = ({ inlineMarkup }: MarkdownLayout, at = 0) =>
    inlineMarkup.filter(({ start, end }) => start <= at && at < end).length;
  return new Set(
    markers.filter(
      ({ start }, index) => countMarkup(plainLayout, offsets[index]) > countMarkup(layout, start),
    ),
  );
}
