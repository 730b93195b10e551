import type { CorePattern } from "../../tree/core.ts";

/** A pattern with more alternatives is not expanded. */
const alternativesMax = 16;

/**
 * Expands a pattern into patterns without `|` that together match the same values: `(a | b, c | d)` gives four.
 * Returns the pattern unchanged if there would be too many.
 */
export function expandAlternatives(pattern: CorePattern): readonly CorePattern[] {
  const all = expand(pattern);
  return all.length > alternativesMax ? [pattern] : all;
}

function expand(pattern: CorePattern): readonly CorePattern[] {
  switch (pattern.tag) {
    case "union":
      return pattern.alternatives.flatMap(expand).slice(0, alternativesMax + 1);
    case "as":
    case "annotated":
      return expand(pattern.pattern).map((inner) => ({ ...pattern, pattern: inner }));
    case "constructor":
      return pattern.args
        .reduce<readonly (readonly CorePattern[])[]>(
          (rows, arg) => {
            const choices = expand(arg);
            return rows
              .flatMap((row) => choices.map((choice) => [...row, choice]))
              .slice(0, alternativesMax + 1);
          },
          [[]],
        )
        .map((args) => ({ ...pattern, args }));
    default:
      return [pattern];
  }
}
