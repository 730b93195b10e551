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

/** Returns the lines in which two texts differ, in order, with some around them. */
export function diffLines(before: string, after: string): readonly LineChange[] {
  const all = compareLines(splitLines(before), splitLines(after));
  const isNear = new Set<number>();
  for (const [at, { side }] of all.entries()) {
    if (side === "both") continue;
    for (let near = -contextLines; near <= contextLines; near += 1) isNear.add(at + near);
  }
  return all.filter((_, at) => isNear.has(at));
}

function splitLines(text: string): readonly string[] {
  return text.replace(/\n$/, "").split("\n");
}

function compareLines(left: readonly string[], right: readonly string[]): readonly LineChange[] {
  const parts =
    diffArrays([...left], [...right], { maxEditLength: changedLinesMax }) ??
    diffAsReplacement(left, right);
  let [i, j] = [0, 0];
  return parts.flatMap((part) => {
    const side = getSide(part);
    const from = side === "before" ? i : j;
    if (side !== "after") i += part.value.length;
    if (side !== "before") j += part.value.length;
    return part.value.map((text, at) => ({ side, line: from + at + 1, text }));
  });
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
