// reStructuredText has no comments within a paragraph, so a marker takes whole lines. A substitution brings its value
// into a sentence:
//
//     .. receipts cities/sum sum.json /people
//     .. |people| replace:: 1818353
//     .. /receipts
import { isCodeDirective } from "./directives.ts";
import { createLineFinder, findLineStart, type Range } from "./markdown-layout.ts";
import {
  findForeignMarkers,
  markerStart,
  parseMarkerComment,
  restMarkerStart,
} from "./marker-syntax.ts";
import {
  type CommentPair,
  createOverlongError,
  type MarkerProblem,
  pairComments,
  type UnfilledMarker,
} from "./pair-comments.ts";

export type RestMarker = CommentPair & {
  readonly indentation: string;
  /** The lines between the comments, without that indentation and without blank lines at either end. */
  readonly lines: readonly string[];
};

type FoundRestMarkers = {
  readonly markers: readonly RestMarker[];
  readonly errors: readonly MarkerProblem[];
  readonly unfilled: readonly UnfilledMarker[];
};

const spelling = {
  example: "the lines `.. receipts ID FILE /POINTER` and `.. /receipts`, equally indented",
  closing: "the line `.. /receipts`",
};

/** The indentation, bullets and numbers before the text of a line. */
const linePrefix = /^\s*(?:(?:[-*+•]|\(?(?:\d+|#|[a-z])[.)])\s+)*/i;

/** Returns the markers of a reStructuredText page, and the problems with them. Markers in code are examples. */
export function findRestMarkers(text: string): FoundRestMarkers {
  const code = findCode(text);
  const isProse = (at: number) => !code.some(({ start, end }) => start <= at && at < end);
  const starts = [...text.matchAll(restMarkerStart), ...text.matchAll(markerStart)]
    .map(({ index }) => index)
    .filter(isProse);
  const getPrefix = (at: number) => text.slice(findLineStart(text, at), at);
  const isComment = (at: number) => text[at] === "." && getPrefix(at).trim() === "";
  const { pairs, errors } = pairComments(text, starts.filter(isComment), () => spelling);
  const markers = pairs.map((pair): RestMarker => {
    const indentation = getPrefix(pair.outer.start);
    const content = text.slice(pair.start, pair.end).replace(/^\s*[\r\n]/, "");
    const lines = content.trimEnd().split(/\r\n?|\n/);
    return {
      ...pair,
      indentation,
      lines: lines.map((it) => it.replace(indentation, "").trimEnd()),
    };
  });
  const misaligned = markers
    .filter(({ end, indentation }) => getPrefix(end) !== indentation)
    .map(({ line }) => ({ line, message: `malformed marker. Write it as ${spelling.example}` }));
  const getLine = createLineFinder(text);
  const misplaced = starts.flatMap((at) => {
    const comment = parseMarkerComment(text, at);
    return comment.kind !== "open" || isComment(at) ? [] : [{ id: comment.target.id, at }];
  });
  const message = `the marker cannot be filled. In reStructuredText, write it as ${spelling.example}`;
  const unfilled = [...misplaced, ...findForeignMarkers(text)]
    .filter(({ at }) => isProse(at))
    .map(({ id, at }) => ({ id, line: getLine(at), message }));
  const overlong = markers.filter(hasParagraphs).map(createOverlongError);
  return { markers, errors: [...errors, ...misaligned, ...overlong], unfilled };
}

/** Returns the literal blocks, the content of code directives, and the inline literals. */
function findCode(text: string): readonly Range[] {
  const ranges: Range[] = [];
  let codeDepth: number | undefined;
  for (const { 0: line, index: start } of text.matchAll(/^.*\S.*$/gm)) {
    const end = start + line.length;
    if (codeDepth !== undefined && getWidth(/^\s*/.exec(line)?.[0]) > codeDepth) {
      ranges.push({ start, end });
      continue;
    }
    const [prefix = ""] = linePrefix.exec(line) ?? [];
    const isBeforeBlank = /^(?:\r\n|\r(?!\n)|\n)[ \t]*[\r\n]/.test(text.slice(end));
    codeDepth = startsCode(line.slice(prefix.length), isBeforeBlank) ? getWidth(prefix) : undefined;
    for (const { 0: literal, index } of line.matchAll(/``\S.*?``/g)) {
      ranges.push({ start: start + index, end: start + index + literal.length });
    }
  }
  return ranges;
}

function startsCode(line: string, isBeforeBlank: boolean): boolean {
  const [, directive] = /^\.\.\s+([\w:-]+?) ?::(?:\s|$)/.exec(line) ?? [];
  if (directive !== undefined) return isCodeDirective(directive);
  // The indented lines after a field or a footnote are its body.
  return isBeforeBlank && /(?<!\\)::\s*$/.test(line) && !/^(?:\.\.|:[^`]+?:)\s/.test(line);
}

/** Counts columns as docutils does, with a tab stop at every eighth. */
function getWidth(prefix = ""): number {
  const signs = [...prefix.replace("\ufeff", "")];
  return signs.reduce((width, sign) => width + (sign === "\t" ? 8 - (width % 8) : 1), 0);
}

/** Returns whether a marker encloses more than one paragraph, substitution, code block or table. */
function hasParagraphs({ lines: [first = "", ...others] }: RestMarker): boolean {
  if (!first.startsWith(".. ")) return others.includes("");
  const isBlock = /^\.\. (?:code|code-block|sourcecode|list-table)::/.test(first);
  return others.some((line) => (line === "" ? !isBlock : /^\S/.test(line)));
}
