/** Memoizes `make` by object identity. The object must be immutable, as the output of every phase is. */
export function memoizeByObject<Key extends object, Result extends object>(
  make: (of: Key) => Result,
): (of: Key) => Result {
  const cache = new WeakMap<Key, Result>();
  return (of) => {
    const result = cache.get(of) ?? make(of);
    cache.set(of, result);
    return result;
  };
}
