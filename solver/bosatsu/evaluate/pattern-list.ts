import { emptyList, type Value } from "../tree/value.ts";
import type { Frame, Matcher, MatchSearch } from "./code.ts";
import { asData, copyPrefix, getField } from "./data.ts";

/**
 * Matches list patterns. Each glob (a part such as `*xs`, which matches any number of items) takes as few items as it
 * can, from left to right. Item patterns do not depend on each other, so no backtracking is needed.
 */

/**
 * A sequence pattern: leading items (`head`), then globs such as `*xs`, each followed by a run of consecutive item
 * patterns. The last run must reach the end of the sequence.
 */
export type SequenceParts<Item> = {
  readonly head: readonly Item[];
  readonly globs: readonly {
    /** `undefined` for `*_`. */
    readonly slot: number | undefined;
    readonly run: readonly Item[];
  }[];
};

type Parts = SequenceParts<Matcher>;
type Glob = Parts["globs"][number];

export function createListMatcher({ head, globs }: Parts): Matcher {
  return (value, frame) => {
    const rest = matchRunAt(head, value, frame);
    if (rest === undefined) return false;
    return globs.length === 0 ? asData(rest)[0] === 0 : matchGlobsFrom(globs, 0, rest, frame);
  };
}

/** Returns whether a failing guard can retry the pattern: it must start with a glob whose length can vary. */
export function canMatchRepeatedly(parts: SequenceParts<unknown>): boolean {
  return parts.head.length === 0 && parts.globs.length > 1;
}

/**
 * Returns a search that lengthens the first glob on each call. A match's position is the list cell where the run after
 * that glob starts.
 */
export function createListSearch({ globs }: Parts): MatchSearch {
  const first = getGlob(globs, 0);
  return (value, frame, previousPosition) => {
    const from = previousPosition === undefined ? value : getField(asData(previousPosition), 2);
    const runMatch = findRun(first.run, from, frame);
    if (runMatch === undefined) return undefined;
    bindGlob(first, value, runMatch.cell, frame);
    return matchGlobsFrom(globs, 1, runMatch.after, frame) ? runMatch.cell : undefined;
  };
}

function matchGlobsFrom(globs: Parts["globs"], start: number, list: Value, frame: Frame): boolean {
  let cell = list;
  for (let index = start; index < globs.length - 1; index += 1) {
    const glob = getGlob(globs, index);
    const runMatch = findRun(glob.run, cell, frame);
    if (runMatch === undefined) return false;
    bindGlob(glob, cell, runMatch.cell, frame);
    cell = runMatch.after;
  }
  return matchLastGlob(getGlob(globs, globs.length - 1), cell, frame);
}

/** Matches the final run at the end of the list, and binds the glob to everything before it. */
function matchLastGlob(glob: Glob, list: Value, frame: Frame): boolean {
  if (glob.run.length === 0) {
    if (glob.slot !== undefined) frame[glob.slot] = list;
    return true;
  }
  let lookahead: Value | undefined = dropItems(list, glob.run.length);
  if (lookahead === undefined) return false;
  let cell = list;
  for (;;) {
    lookahead = dropItems(lookahead, 1);
    if (lookahead === undefined) break;
    cell = getField(asData(cell), 2);
  }
  bindGlob(glob, list, cell, frame);
  return matchRunAt(glob.run, cell, frame) !== undefined;
}

/** Returns what follows the first `count` items; `undefined` when there are fewer. */
function dropItems(list: Value, count: number): Value | undefined {
  let cell = asData(list);
  for (let remaining = count; remaining > 0; remaining -= 1) {
    if (cell[0] === 0) return undefined;
    cell = asData(getField(cell, 2));
  }
  return cell;
}

function bindGlob({ slot }: Glob, from: Value, to: Value, frame: Frame): void {
  if (slot !== undefined) frame[slot] = copyPrefix(from, to, emptyList);
}

/**
 * Finds the first list cell at which the run of item patterns matches. Returns that cell and the rest of the list
 * after the run.
 */
function findRun(
  run: readonly Matcher[],
  list: Value,
  frame: Frame,
): { readonly cell: Value; readonly after: Value } | undefined {
  for (let cell = asData(list); ; cell = asData(getField(cell, 2))) {
    const after = matchRunAt(run, cell, frame);
    if (after !== undefined) return { cell, after };
    if (cell[0] === 0) return undefined;
  }
}

/** Matches the run at the start of a list, and returns the rest. */
function matchRunAt(run: readonly Matcher[], list: Value, frame: Frame): Value | undefined {
  let cell = asData(list);
  for (const match of run) {
    if (cell[0] === 0 || !match(getField(cell, 1), frame)) return undefined;
    cell = asData(getField(cell, 2));
  }
  return cell;
}

export function getGlob<Item>(globs: readonly Item[], index: number): Item {
  const glob = globs[index];
  if (glob === undefined) throw new Error(`no glob ${index} in a pattern of ${globs.length}`);
  return glob;
}
