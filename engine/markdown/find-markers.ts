import {
  createLineFinder,
  findPart,
  getIndentation,
  type LocatedNode,
  type MarkdownLayout,
  parseLayout,
  type Range,
} from "./markdown-layout.ts";
import {
  type MarkerComment,
  type MarkerTarget,
  markerStart,
  parseMarkerComment,
} from "./marker-syntax.ts";

export type MarkerProblem = { readonly line: number; readonly message: string };

/** A pair of comments. The range is the content between them. */
export type Marker = MarkerTarget &
  Range & {
    readonly line: number;
    /** The range that includes both comments. */
    readonly outer: Range;
    /** True in an HTML block, such as a line that starts with a marker. Backslash escapes do not work there. */
    readonly isInHtml: boolean;
    /** The code block or table, if it is the whole content. */
    readonly block: LocatedNode | undefined;
    /** The start of each line of a block, which keeps it in its list item, quote or admonition. */
    readonly indentation: string;
  };

export type FoundMarkers = {
  readonly markers: readonly Marker[];
  readonly errors: readonly MarkerProblem[];
  readonly layout: MarkdownLayout;
};

type Comment = MarkerComment & { readonly at: number; readonly line: number };

/** Stops Prettier from formatting the next block. It may precede a marker's block. */
export const prettierIgnore = "<!-- prettier-ignore -->";

const example = "<!-- receipts ID FILE /POINTER -->VALUE<!-- /receipts -->";

/** Returns the markers of a Markdown text, and its malformed or unpaired comments. Markers in code are examples. */
export function findMarkers(text: string): FoundMarkers {
  const layout = parseLayout(text);
  const getLine = createLineFinder(text);
  const comments = findCommentStarts(text, layout).map(
    (at): Comment => ({ ...parseMarkerComment(text, at), at, line: getLine(at) }),
  );
  const markers = comments.flatMap((comment, index) => {
    const next = comments[index + 1];
    if (comment.kind !== "open" || next?.kind !== "close") return [];
    return [createMarker(comment, { start: next.at, end: next.at + next.length }, text, layout)];
  });
  const errors = comments.flatMap((comment, index) => {
    const message = describeProblem(comment, comments[index - 1], comments[index + 1]);
    return message === undefined ? [] : [{ line: comment.line, message }];
  });
  // No value has several paragraphs, so this is the author's text between the halves of two different markers.
  const overlong = markers
    .filter(({ start, end, block }) => block === undefined && hasParagraphs(text.slice(start, end)))
    .map(({ line }) => ({
      line,
      message:
        "the marker encloses several paragraphs. Close it with <!-- /receipts --> after its value, or delete its content",
    }));
  return { markers, errors: [...errors, ...overlong], layout };
}

/** Returns the offset of each marker comment that is neither in code nor escaped with a backslash. */
function findCommentStarts(text: string, layout: MarkdownLayout): readonly number[] {
  const code = [...layout.fencedCode, ...layout.indentedCode, ...layout.inlineCode];
  return [...text.matchAll(markerStart)].flatMap(({ index: at }) => {
    let backslashes = 0;
    while (text[at - backslashes - 1] === "\\") backslashes += 1;
    const isEscaped = backslashes % 2 === 1 && findPart(layout.htmlBlock, at) === undefined;
    return isEscaped || findPart(code, at) !== undefined ? [] : [at];
  });
}

/** Returns the error in a comment, given the marker comments before and after it. */
function describeProblem(comment: Comment, previous?: Comment, next?: Comment): string | undefined {
  const malformed = `malformed marker. Write it as ${example}`;
  switch (comment.kind) {
    case "malformed":
      return malformed;
    case "open":
      if (next?.kind === "close") return undefined;
      if (next?.kind === "prose end") return malformed;
      return "the marker is not closed. Add <!-- /receipts --> after its value";
    case "close":
      if (previous !== undefined && !["close", "prose end"].includes(previous.kind))
        return undefined;
      return `this comment closes no marker. Write one as ${example}`;
    case "prose":
      // `<!-- receipts -->` and `<!-- /receipts -->` on different lines enclose a section about receipts.
      if (next?.kind !== "close" || (comment.isBare && comment.line < next.line)) return undefined;
      return malformed;
    case "prose end":
      return undefined;
  }
}

function createMarker(
  { target, line, at, length }: Comment & { readonly kind: "open" },
  closing: Range,
  text: string,
  layout: MarkdownLayout,
): Marker {
  const [start, end] = [at + length, closing.start];
  const block = [...layout.fencedCode, ...layout.indentedCode, ...layout.table].find(
    (part) =>
      start <= part.start &&
      part.end <= end &&
      /^[\s>]*$/.test(
        text.slice(start, part.start).replace(prettierIgnore, "") + text.slice(part.end, end),
      ),
  );
  return {
    ...target,
    line,
    start,
    end,
    outer: { start: at, end: closing.end },
    block,
    isInHtml: findPart([...layout.htmlBlock, ...layout.indentedHtml], at) !== undefined,
    indentation: getIndentation(text, layout, at),
  };
}

function hasParagraphs(text: string): boolean {
  const lines = text.split(/\r\n?|\n/).map((line) => (/^[\s>]*$/.test(line) ? " " : "x"));
  return lines.join("").trim().includes(" ");
}
