import type { SlotPattern } from "./pattern.ts";
import type { SequenceParts } from "./pattern-list.ts";
import type { TextParts } from "./pattern-text.ts";

/**
 * Expands a pattern that contains unions (`a | b`) into one pattern per alternative, so that a guard can be tried for
 * each in order. Two kinds of union are not expanded: one that binds no names, because the guard's result would be the
 * same, and one inside a list pattern that needs a search, because only its first match is used.
 */
export function expandUnions(pattern: SlotPattern): readonly SlotPattern[] {
  switch (pattern.tag) {
    case "union":
      return bindsNames(pattern) ? pattern.alternatives.flatMap(expandUnions) : [pattern];
    case "as":
      return expandUnions(pattern.pattern).map((inner) => ({ ...pattern, pattern: inner }));
    case "tagged":
      return cartesianProduct(pattern.fields).map((fields) => ({ ...pattern, fields }));
    case "list": {
      const { head, globs } = pattern.parts;
      if (!isOpenEnded(pattern.parts)) return [pattern];
      return cartesianProduct(head).map((items) => ({ ...pattern, parts: { head: items, globs } }));
    }
    default:
      return [pattern];
  }
}

/**
 * Returns whether a sequence pattern can match in only one way: it has no glob (such as `*rest`), or a single glob at
 * its end.
 */
export function isOpenEnded({ globs }: SequenceParts<unknown> | TextParts): boolean {
  return globs.length === 0 || (globs.length === 1 && globs[0]?.run.length === 0);
}

/** Returns every combination of one alternative per pattern. The first pattern's alternative varies slowest. */
function cartesianProduct(patterns: readonly SlotPattern[]): readonly (readonly SlotPattern[])[] {
  return patterns.reduce<readonly (readonly SlotPattern[])[]>(
    (chosen, pattern) => {
      const alternatives = expandUnions(pattern);
      return chosen.flatMap((before) => alternatives.map((each) => [...before, each]));
    },
    [[]],
  );
}

function bindsNames(pattern: SlotPattern): boolean {
  switch (pattern.tag) {
    case "bind":
    case "as":
      return true;
    case "tagged":
      return pattern.fields.some(bindsNames);
    case "union":
      return pattern.alternatives.some(bindsNames);
    case "list": {
      const { head, globs } = pattern.parts;
      return (
        head.some(bindsNames) ||
        globs.some(({ slot, run }) => slot !== undefined || run.some(bindsNames))
      );
    }
    case "text": {
      const { head, globs } = pattern.parts;
      const isNamed = ({ slot }: { readonly slot?: number | undefined }) => slot !== undefined;
      return head.some(isNamed) || globs.some((glob) => isNamed(glob) || glob.run.some(isNamed));
    }
    default:
      return false;
  }
}
