import { diffArrays } from "diff";

/** A line of a diff: removed, added, or unchanged context. */
export type LineChange = {
  readonly side: "before" | "after" | "both";
  /** Counted from 1. Context lines have their number in the new text. */
  readonly line: number;
  readonly text: string;
};

/** The number of unchanged lines shown around each change. */
const contextLines = 2;

/** Above this number of changed lines, everything from the first to the last is shown as replaced. */
const changedLinesMax = 2000;

/** Further removed or added lines are only counted. */
const linesPerSideMax = 1000;

/** `omitted` counts the changed lines that `lines` lacks. */
export type LineDiff = { readonly lines: readonly LineChange[]; readonly omitted: number };

/** Returns the first lines in which two texts differ, in order, with some around them. */
export function diffLines(before: string, after: string): LineDiff {
  const [left, right] = [splitLines(before), splitLines(after)];
  const parts =
    diffArrays(left, right, { maxEditLength: changedLinesMax }) ?? diffAsReplacement(left, right);
  const located = locateParts(parts.filter(({ value }) => value.length > 0));
  const lines: LineChange[] = [];
  const room = { before: linesPerSideMax, after: linesPerSideMax };
  let omitted = 0;
  for (const part of located) {
    const { side, value } = part;
    if (side === "both") {
      if (omitted === 0) lines.push(...listContext(part, located));
      continue;
    }
    const count = Math.min(value.length, room[side]);
    lines.push(...sliceLines(part, 0, count));
    room[side] -= count;
    omitted += value.length - count;
  }
  return { lines, omitted };
}

/** Some lines of one side, and the number of the first. */
type LocatedPart = {
  readonly side: LineChange["side"];
  readonly first: number;
  readonly value: readonly string[];
};

function locateParts(parts: readonly DiffPart[]): readonly LocatedPart[] {
  let [i, j] = [1, 1];
  return parts.map((part) => {
    const side = getSide(part);
    const first = side === "before" ? i : j;
    if (side !== "after") i += part.value.length;
    if (side !== "before") j += part.value.length;
    return { side, first, value: part.value };
  });
}

/** Returns the lines of an unchanged part that are next to a change. */
function listContext(part: LocatedPart, all: readonly LocatedPart[]): readonly LineChange[] {
  const { length } = part.value;
  const leading = part === all[0] ? 0 : Math.min(contextLines, length);
  const trailing = part === all.at(-1) ? length : Math.max(leading, length - contextLines);
  return [...sliceLines(part, 0, leading), ...sliceLines(part, trailing, length)];
}

function sliceLines({ side, first, value }: LocatedPart, start: number, end: number): LineChange[] {
  return value.slice(start, end).map((text, at) => ({ side, line: first + start + at, text }));
}

function splitLines(text: string): string[] {
  return text.replace(/\n$/, "").split("\n");
}

type DiffPart = {
  readonly added: boolean;
  readonly removed: boolean;
  readonly value: readonly string[];
};

function getSide({ added, removed }: DiffPart): LineChange["side"] {
  if (removed) return "before";
  return added ? "after" : "both";
}

/** Returns a coarse diff that replaces everything between the common prefix and suffix. */
function diffAsReplacement(left: readonly string[], right: readonly string[]): readonly DiffPart[] {
  const start = countCommonPrefix(left, right);
  const end = countCommonPrefix(left.slice(start).toReversed(), right.slice(start).toReversed());
  return [
    { added: false, removed: false, value: right.slice(0, start) },
    { added: false, removed: true, value: left.slice(start, left.length - end) },
    { added: true, removed: false, value: right.slice(start, right.length - end) },
    { added: false, removed: false, value: right.slice(right.length - end) },
  ];
}

function countCommonPrefix(left: readonly string[], right: readonly string[]): number {
  const length = Math.min(left.length, right.length);
  for (let at = 0; at < length; at += 1) if (left[at] !== right[at]) return at;
  return length;
}
