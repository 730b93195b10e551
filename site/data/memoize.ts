/**
 * Memoizes a function of a text. All languages, and many pages in each, show the same files. The text itself is the
 * key, so a file that is edited during development gets a new result.
 */
export function memoize<Result>(compute: (text: string) => Result): (text: string) => Result {
  const cache = new Map<string, { readonly value: Result }>();
  return (text) => {
    const entry = cache.get(text) ?? { value: compute(text) };
    cache.set(text, entry);
    return entry.value;
  };
}
