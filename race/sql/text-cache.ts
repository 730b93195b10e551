const cachedTextsMax = 1000;

/** Wraps a function so that it reads each text once. A race sends the same few texts in every run. */
export function cacheByText<Value extends object | string>(
  read: (text: string) => Value,
): (text: string) => Value {
  const cache = new Map<string, Value>();
  return (text) => {
    const cached = cache.get(text);
    if (cached !== undefined) return cached;
    if (cache.size >= cachedTextsMax) cache.clear();
    const value = read(text);
    cache.set(text, value);
    return value;
  };
}
