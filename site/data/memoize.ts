/**
 * Memoizes a function that takes a string. This pays off because many pages, in every language, show the same files.
 * The cache key is the text itself, so a file that is edited during development gets a new result.
 */
export function memoize<Result>(compute: (text: string) => Result): (text: string) => Result {
  const cache = new Map<string, { readonly value: Result }>();
  return (text) => {
    const entry = cache.get(text) ?? { value: compute(text) };
    cache.set(text, entry);
    return entry.value;
  };
}
