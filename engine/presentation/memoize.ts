/** Caches a function of a file's bytes for as long as those bytes are in use. */
export function memoizeByBytes<Value>(
  compute: (bytes: Uint8Array) => Value,
): (bytes: Uint8Array) => Value {
  const cache = new WeakMap<Uint8Array, Value>();
  return (bytes) => {
    const value = cache.get(bytes) ?? compute(bytes);
    cache.set(bytes, value);
    return value;
  };
}
