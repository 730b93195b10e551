import type { Frame, Matcher, MatchSearch } from "./code.ts";
import { asString } from "./hosts/arguments.ts";
import { getGlob, type SequenceParts } from "./pattern-list.ts";
import { findText, getUnitCountAt, getUnitCountBefore, isOnCodePointBoundaries } from "./text.ts";

/**
 * Matches string patterns, with the same search as `pattern-list.ts`. A glob (`${name}`) matches any substring, and a
 * run is the sequence of fixed-length pieces that follows a glob.
 */

export type TextPiece =
  /** Literal text, which is never empty. */
  | { readonly tag: "text"; readonly text: string; readonly slot?: undefined }
  /** Matches one code point. `slot` is undefined for `$.{_}`, which binds nothing. */
  | { readonly tag: "char"; readonly slot: number | undefined };

export type TextParts = SequenceParts<TextPiece>;

type Glob = TextParts["globs"][number];

export function createTextMatcher({ head, globs }: TextParts): Matcher {
  return (value, frame) => {
    const text = asString(value);
    const end = matchRunAt(head, { text, frame }, 0);
    if (end === -1) return false;
    return globs.length === 0
      ? end === text.length
      : matchGlobsFrom(globs, 0, { text, frame }, end);
  };
}

/**
 * Returns a search that lengthens the first glob on each call. A match's position is the offset where the run after
 * that glob starts.
 */
export function createTextSearch({ globs }: TextParts): MatchSearch {
  const first = getGlob(globs, 0);
  return (value, frame, last) => {
    const text = asString(value);
    const subject = { text, frame };
    const from = typeof last === "number" ? last + getUnitCountAt(text, last) : 0;
    const runMatch = findRun(first.run, subject, from);
    if (runMatch === undefined) return undefined;
    bindGlob(first, subject, 0, runMatch.start);
    return matchGlobsFrom(globs, 1, subject, runMatch.end) ? runMatch.start : undefined;
  };
}

type Subject = { readonly text: string; readonly frame: Frame };

function matchGlobsFrom(
  globs: TextParts["globs"],
  first: number,
  subject: Subject,
  start: number,
): boolean {
  let offset = start;
  for (let index = first; index < globs.length - 1; index += 1) {
    const glob = getGlob(globs, index);
    const runMatch = findRun(glob.run, subject, offset);
    if (runMatch === undefined) return false;
    bindGlob(glob, subject, offset, runMatch.start);
    offset = runMatch.end;
  }
  const last = getGlob(globs, globs.length - 1);
  const begin = matchRunAtEnd(last.run, subject, offset);
  if (begin === -1) return false;
  bindGlob(last, subject, offset, begin);
  return true;
}

function bindGlob(
  { slot }: Glob | TextPiece,
  { text, frame }: Subject,
  start: number,
  end: number,
): void {
  if (slot !== undefined) frame[slot] = text.slice(start, end);
}

/** Finds the first match of the run at or after `from`. */
function findRun(
  run: readonly TextPiece[],
  subject: Subject,
  from: number,
): { readonly start: number; readonly end: number } | undefined {
  const { text } = subject;
  const [first] = run;
  let start = from;
  while (start <= text.length) {
    if (first?.tag === "text") {
      start = findText(text, first.text, start);
      if (start === -1) return undefined;
    }
    const end = matchRunAt(run, subject, start);
    if (end !== -1) return { start, end };
    if (start === text.length) return undefined;
    start += getUnitCountAt(text, start);
  }
  return undefined;
}

/** Matches the run at `start`, and returns its end or -1. */
function matchRunAt(run: readonly TextPiece[], subject: Subject, start: number): number {
  let offset = start;
  for (const piece of run) {
    const units = getMatchedUnitCount(piece, subject.text, offset);
    if (units === 0) return -1;
    bindGlob(piece, subject, offset, offset + units);
    offset += units;
  }
  return offset;
}

/** Returns the number of code units that the piece matches at `offset`, or 0. */
function getMatchedUnitCount(piece: TextPiece, text: string, offset: number): number {
  if (piece.tag === "char") return offset < text.length ? getUnitCountAt(text, offset) : 0;
  const matches =
    text.startsWith(piece.text, offset) && isOnCodePointBoundaries(text, piece.text, offset);
  return matches ? piece.text.length : 0;
}

/** Matches the run at the end of the text, no earlier than `from`. Returns its start or -1. */
function matchRunAtEnd(run: readonly TextPiece[], subject: Subject, from: number): number {
  const { text } = subject;
  let offset = text.length;
  for (const piece of run.toReversed()) {
    const end = offset;
    offset -= piece.tag === "text" ? piece.text.length : getUnitCountBefore(text, offset);
    if (getMatchedUnitCount(piece, text, offset) === 0) return -1;
    bindGlob(piece, subject, offset, end);
  }
  return offset < from ? -1 : offset;
}
