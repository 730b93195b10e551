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
export function lineChanges(before: string, after: string): readonly LineChange[] {
  const all = compared(linesOf(before), linesOf(after));
  const isNear = new Set<number>();
  for (const [at, { side }] of all.entries()) {
    if (side === "both") continue;
    for (let near = -contextLines; near <= contextLines; near += 1) isNear.add(at + near);
  }
  return all.filter((_, at) => isNear.has(at));
}

function linesOf(text: string): readonly string[] {
  return text.replace(/\n$/, "").split("\n");
}

function compared(left: readonly string[], right: readonly string[]): readonly LineChange[] {
  const parts =
    diffArrays([...left], [...right], { maxEditLength: changedLinesMax }) ?? replaced(left, right);
  let [i, j] = [0, 0];
  return parts.flatMap((part) => {
    const side = sideOf(part);
    const from = side === "before" ? i : j;
    if (side !== "after") i += part.value.length;
    if (side !== "before") j += part.value.length;
    return part.value.map((text, at) => ({ side, line: from + at + 1, text }));
  });
}

type Part = {
  readonly added: boolean;
  readonly removed: boolean;
  readonly value: readonly string[];
};

function sideOf({ added, removed }: Part): LineChange["side"] {
  if (removed) return "before";
  return added ? "after" : "both";
}

/** Returns a coarse diff that replaces everything between the common prefix and suffix. */
function replaced(left: readonly string[], right: readonly string[]): readonly Part[] {
  const start = sharedStart(left, right);
  const end = sharedStart(left.slice(start).toReversed(), right.slice(start).toReversed());
  return [
    { added: false, removed: false, value: right.slice(0, start) },
    { added: false, removed: true, value: left.slice(start, left.length - end) },
    { added: true, removed: false, value: right.slice(start, right.length - end) },
    { added: false, removed: false, value: right.slice(right.length - end) },
  ];
}

function sharedStart(left: readonly string[], right: readonly string[]): number {
  const length = Math.min(left.length, right.length);
  for (let at = 0; at < length; at += 1) if (left[at] !== right[at]) return at;
  return length;
}
