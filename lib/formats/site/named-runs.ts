/** Returns the IDs that the text of an article names: in the attributes of components, and as its notebook. */
export function listNamedRuns(mdx: string): ReadonlySet<string> {
  const lists = mdx.matchAll(
    /\s(?:runs?|book|locked|correct)=["']([^"']*)|^receipt: *["']?([\w/-]+)/gm,
  );
  return new Set([...lists].flatMap(([, ids, id]) => ids?.split(" ") ?? id ?? []));
}
