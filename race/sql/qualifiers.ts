const qualifiedNamePattern = /\b((?:[a-z_]\w*\.)+)([a-z_]\w*)/gi;

/**
 * Removes the qualifiers of names, as in `users.id`, except where they tell two columns apart. The code must have no
 * strings, comments or quotes.
 */
export function omitQualifiers(code: string): string {
  const lower = code.toLowerCase();
  const firstQualifiers = new Map<string, string>();
  const ambiguous = new Set(listPairedNames(lower));
  for (const [, qualifier = "", name = ""] of lower.matchAll(qualifiedNamePattern)) {
    const first = firstQualifiers.get(name) ?? qualifier;
    firstQualifiers.set(name, first);
    if (qualifier !== first || qualifier === "excluded.") ambiguous.add(name);
  }
  return code.replace(qualifiedNamePattern, (qualified, _, name: string) =>
    ambiguous.has(name.toLowerCase()) ? qualified : name,
  );
}

/** Lists the names on both sides of a comparison or an assignment, as in `id = orders.id`, but not in `n = t.n + 1`. */
function listPairedNames(code: string): readonly string[] {
  const pairs = code.matchAll(/\b(\w+) ?[<>=!]+ ?(?:\w+\.)*\1\b(?! ?[-+*/|.])/g);
  return Array.from(pairs, ([, name = ""]) => name);
}
