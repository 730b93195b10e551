import { type FoundMarkers, findMarkers, type Marker } from "./find-markers.ts";
import { findLineStart, findPart, type MarkdownLayout, parseLayout } from "./markdown-layout.ts";
import type { MarkerProblem } from "./pair-comments.ts";

const startsLine =
  "the line starts with a comment, which makes it an HTML block: GitHub does not render its Markdown, and Hugo omits it. Put a word or &#8203; before the comment";
const breaksMarkup =
  "the marker breaks the emphasis, link or HTML tag around it. Put spaces around the emphasis, or move the marker out of the address or attribute";

/** Returns a warning for each line that a marker breaks. */
export function findMarkerWarnings(text: string, { isMdx = false } = {}): readonly MarkerProblem[] {
  const warnings = findBrokenLines(text, findMarkers(text, { isMdx }), isMdx);
  const byLine = new Map(warnings.toReversed().map((warning) => [warning.line, warning]));
  return [...byLine.values()].sort((left, right) => left.line - right.line);
}

function findBrokenLines(
  text: string,
  { markers, layout }: FoundMarkers,
  isMdx: boolean,
): readonly MarkerProblem[] {
  const values = markers.filter(
    ({ pointer, table, block }) =>
      pointer !== undefined && table === undefined && block === undefined,
  );
  const losingMarkup = findMarkersThatLoseMarkup(text, { markers: values, layout }, isMdx);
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
  { markers, layout }: Omit<FoundMarkers, "errors">,
  isMdx: boolean,
): ReadonlySet<Marker> {
  if (markers.length === 0) return new Set();
  let [plain, copied] = ["", 0];
  const offsets = markers.map(({ outer }) => {
    plain += `${text.slice(copied, outer.start)}0`;
    copied = outer.end;
    return plain.length - 1;
  });
  const plainLayout = parseLayout(plain + text.slice(copied), { isMdx });
  const countMarkup = ({ inlineMarkup }: MarkdownLayout, at = 0) =>
    inlineMarkup.filter(({ start, end }) => start <= at && at < end).length;
  return new Set(
    markers.filter(
      ({ start }, index) => countMarkup(plainLayout, offsets[index]) > countMarkup(layout, start),
    ),
  );
}
