import { findMarkers, type Marker } from "./find-markers.ts";
import {
  createLineFinder,
  findLineStart,
  findPart,
  type MarkdownLayout,
  type Range,
} from "./markdown-layout.ts";
import type { PageFormat } from "./marker-syntax.ts";
import type { MarkerProblem } from "./pair-comments.ts";
import { findRestMarkers } from "./rest-markers.ts";

// A label ends each paragraph that shows a recorded result, and follows each such table or block. It is a sentence of
// its own, so it separates no figure from its sign or unit.

const [english, japanese] = ["(Based on recorded results.)", "（記録値に基づきます）"];

/** A formatter may wrap a label. */
const labelPattern = /\(Based[\s>]+on[\s>]+recorded[\s>]+results\.\)|（記録値に基づきます）/g;

const comment = /<!--[\s\S]*?-->|\{\/\*[\s\S]*?\*\/\}/g;

/** The end tag of a block or of an MDX component. */
const endTag = String.raw`</(?:p|div|li|[dou]l|d[dt]|t[dhr]|tbody|table|h\d|summary|details|figure|(?:fig)?caption|[A-Z][\w.]*)>`;

/** A line that GitHub takes for text, and a site generator for the end or the attributes of a block. */
const closingLine = new RegExp(String.raw`[\r\n][ \t>]*(?::::|\{[:%]|\{\{[<%]|${endTag})`);

/** Syntax that must stay at the end of its line: end tags, attributes, a heading's closing signs and a line break. */
const closingSyntax = new RegExp(String.raw`(?:${endTag}|\{ ?[#:.][^{}]*\}|\s#+|\\)$`);

type LabelledPage = {
  readonly text: string;
  readonly stale: readonly (MarkerProblem & { readonly update: string })[];
  readonly warnings: readonly MarkerProblem[];
};

/** The offset at which a marker's label is inserted. The label of a block is a paragraph of its own. */
type Place = { readonly marker: Marker; readonly at: number; readonly isBlock: boolean };

type Edit = Range & { readonly text: string };

/** Returns a page with a label for each marker whose run is one of `ids`, and with no other label. */
export function updateRecordedLabels(
  page: string,
  ids: ReadonlyMap<string, unknown>,
  format: PageFormat,
): LabelledPage {
  const hasLabel = page.search(labelPattern) >= 0;
  if (ids.size === 0 && !hasLabel) return { text: page, stale: [], warnings: [] };
  if (format === "rest") {
    // A substitution is shown far from its marker.
    const found = findRestMarkers(page).markers.filter(({ id }) => ids.has(id));
    const warnings = (hasLabel ? [] : found).map(({ id, line }) => ({
      line,
      message: `${id} depends on a recorded run. Write "${english}" where the page shows its result`,
    }));
    return { text: page, stale: [], warnings };
  }
  const { markers, layout } = findMarkers(page, { isMdx: format === "mdx" });
  const places = markers.filter(({ id }) => ids.has(id)).map((it) => findPlace(it, page, layout));
  const labels = findLabels(page, markers, layout);
  const covers = ({ start }: Range, { marker, at }: Place) =>
    start >= marker.outer.end && skipBlanksBack(page, start) <= at;
  const unlabelled = places.filter((place) => !labels.some((it) => covers(it, place)));
  const missing = [...new Map(unlabelled.map((place) => [place.at, place])).values()];
  const unused = labels.filter((it) => !places.some((place) => covers(it, place)));
  const label = isJapanese(page) ? japanese : english;
  const findLine = createLineFinder(page);
  const edits = [
    ...missing.map((place) => createInsertion(place, label, page)),
    ...unused.map((range) => createRemoval(range, page)),
  ];
  const stale = [
    ...missing.map(({ marker: { id, file, line } }) => ({
      line,
      message: `${id} ${file} depends on a recorded run, but has no label "${label}" after it`,
      update: `labelled ${id} ${file} with "${label}"`,
    })),
    ...unused.map(({ start }) => ({
      line: findLine(start),
      message: "the label of recorded results follows no marker that depends on a recorded run",
      update: "removed the label of recorded results",
    })),
  ];
  return { text: applyEdits(page, edits), stale, warnings: [] };
}

function findPlace(marker: Marker, page: string, layout: MarkdownLayout): Place {
  const { end } = marker.outer;
  const isWhole = marker.block !== undefined || marker.isMarkdown === true;
  const table = findPart(layout.table, end - 1);
  const container = isWhole ? undefined : (table ?? findPart(layout.paragraph, end - 1));
  const rest = page.slice(end, container?.end);
  const [text = ""] = rest.split(container ? closingLine : /[\r\n]/, 1);
  if (isWhole || table) return { marker, at: end + text.trimEnd().length, isBlock: true };
  // The title of an admonition or tab is in quotes.
  const isTitle = /^[ \t>]*(?:!!!|\?\?\?|===)/.test(page.slice(findLineStart(page, end), end));
  let prose = isTitle ? text.replace(/"\s*$/, "") : text.trimEnd();
  while (closingSyntax.test(prose)) prose = prose.replace(closingSyntax, "").trimEnd();
  return { marker, at: end + prose.length, isBlock: false };
}

/** Returns the labels that readers see as the page's own text. */
function findLabels(page: string, markers: readonly Marker[], layout: MarkdownLayout): Range[] {
  const findAll = (pattern: RegExp) =>
    [...page.matchAll(pattern)].map((it) => ({ start: it.index, end: it.index + it[0].length }));
  const code = [...layout.fencedCode, ...layout.indentedCode, ...layout.inlineCode];
  const comments = findAll(comment).filter(({ start }) => findPart(code, start) === undefined);
  const hidden = [...code, ...comments, ...markers];
  return findAll(labelPattern).filter(
    (label) => !hidden.some(({ start, end }) => start <= label.start && label.start < end),
  );
}

/** Either label is valid in any page, so a wrong choice is one that the author can correct. */
function isJapanese(page: string): boolean {
  const text = page.replaceAll(comment, "");
  const count = (pattern: RegExp) => text.match(pattern)?.length ?? 0;
  return text.includes(japanese) || count(/[ぁ-ヿ]/g) > count(/[a-z]+/gi) / 2;
}

function createInsertion({ marker, at, isBlock }: Place, label: string, page: string): Edit {
  const isJoined = label === japanese && /\P{ASCII}/u.test(page.charAt(at - 1));
  if (!isBlock) return { start: at, end: at, text: isJoined ? label : ` ${label}` };
  const lineEnding = /\r\n?|\n/.exec(page)?.[0] ?? "\n";
  const blankLine = lineEnding + marker.indentation.trimEnd();
  const isFollowed = /^[ \t]*(?:\r\n?|\n)[ \t>]*[^\s>]/.test(page.slice(at));
  const text = blankLine + lineEnding + marker.indentation + label + (isFollowed ? blankLine : "");
  return { start: at, end: at, text };
}

/** Removes a label with the blanks before it, or with those after it if more text follows on its line. */
function createRemoval({ start, end }: Range, page: string): Edit {
  const [blanks] = /^[ \t]*(?=[^\s<{])/.exec(page.slice(end)) ?? [];
  if (blanks !== undefined && /^[ \t>]*$/.test(page.slice(findLineStart(page, start), start)))
    return { start, end: end + blanks.length, text: "" };
  return { start: skipBlanksBack(page, start), end, text: "" };
}

/** Returns the start of the white space and quote marks before an offset. */
function skipBlanksBack(page: string, at: number): number {
  let start = at;
  while (/[\s>]/.test(page.charAt(start - 1))) start -= 1;
  // A sign that does not start its line ends a tag or a comment.
  return start + (/^[^\r\n]*>/.exec(page.slice(start, at))?.[0].length ?? 0);
}

function applyEdits(page: string, edits: readonly Edit[]): string {
  let [result, copied] = ["", 0];
  for (const { start, end, text } of edits.toSorted((left, right) => left.start - right.start)) {
    result += page.slice(copied, start) + text;
    copied = end;
  }
  return result + page.slice(copied);
}
