import { createLineFinder, type Range } from "./markdown-layout.ts";
import {
  type MarkerComment,
  type MarkerTarget,
  mayBeProse,
  parseMarkerComment,
} from "./marker-syntax.ts";

export type MarkerProblem = {
  readonly line: number;
  readonly message: string;
  /** The comment is prose, and no problem, unless the project has a run with this ID. */
  readonly ifRunExists?: string;
};

/** The two comments of a marker. The range is the content between them. */
export type CommentPair = MarkerTarget &
  Range & {
    readonly line: number;
    /** The range that includes both comments. */
    readonly outer: Range;
  };

/** A marker that is not filled, although a reader may see it as a figure. The message says what to do. */
export type UnfilledMarker = MarkerProblem & { readonly id: string };

type Comment = MarkerComment & { readonly at: number; readonly line: number };

/** A whole marker and its closing comment, as messages show them. */
type Spelling = { readonly example: string; readonly closing: string };

/** Pairs the comments at some offsets, and reports those that are malformed or have no partner. */
export function pairComments(
  text: string,
  starts: readonly number[],
  getSpelling: (at: number) => Spelling,
): { readonly pairs: readonly CommentPair[]; readonly errors: readonly MarkerProblem[] } {
  const getLine = createLineFinder(text);
  const comments = starts.map(
    (at): Comment => ({ ...parseMarkerComment(text, at), at, line: getLine(at) }),
  );
  const pairs = comments.flatMap((comment, index) => {
    const next = comments[index + 1];
    if (comment.kind !== "open" || next?.kind !== "close") return [];
    const { target, line, at, length } = comment;
    const outer = { start: at, end: next.at + next.length };
    return [{ ...target, line, start: at + length, end: next.at, outer }];
  });
  const errors = comments.flatMap((comment, index) => {
    const neighbours = [comments[index - 1], comments[index + 1]];
    const message = describeProblem(comment, neighbours, getSpelling(comment.at));
    if (message === undefined) return [];
    const id = findDoubtfulId(comment, comments[index + 1]);
    return [{ line: comment.line, message, ...(id === undefined ? {} : { ifRunExists: id }) }];
  });
  return { pairs, errors };
}

export function createOverlongError({ line }: CommentPair): MarkerProblem {
  const message =
    "the marker encloses several paragraphs. Close it after its value, or delete its content";
  return { line, message };
}

/** Returns the error in a comment, given the marker comments before and after it. */
function describeProblem(
  comment: Comment,
  [previous, next]: readonly (Comment | undefined)[],
  { example, closing }: Spelling,
): string | undefined {
  const malformed = `malformed marker. Write it as ${example}`;
  switch (comment.kind) {
    case "malformed":
      return malformed;
    case "open":
      if (next?.kind === "close") return undefined;
      if (next?.kind === "prose end") return malformed;
      return `the marker is not closed. Add ${closing} after its value`;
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

/** Returns the ID in a comment that is not closed, if it may be an ordinary word. */
function findDoubtfulId(comment: Comment, next: Comment | undefined): string | undefined {
  if (next?.kind === "close") return undefined;
  if (comment.kind !== "open" && comment.kind !== "malformed") return undefined;
  const { id } = comment.kind === "open" ? comment.target : comment;
  return mayBeProse(id) ? id : undefined;
}
