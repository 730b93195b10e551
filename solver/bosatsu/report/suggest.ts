/** Joins names as "`a`, `b` and `c`". `conjunction` replaces the word "and". */
export function formatNameList(names: readonly string[], conjunction = "and"): string {
  const quoted = names.map((name) => `\`${name}\``);
  const last = quoted.at(-1) ?? "nothing";
  const rest = quoted.slice(0, -1);
  return rest.length === 0 ? last : `${rest.join(", ")} ${conjunction} ${last}`;
}

/** Returns "Did you mean `fee`?", when there is anything to suggest. */
export function formatSuggestions(suggestions: readonly string[]): string | undefined {
  return suggestions.length === 0
    ? undefined
    : `Did you mean ${formatNameList(suggestions, "or")}?`;
}
