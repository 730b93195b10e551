import { UnreadableResultError } from "./result-text.ts";

type Reader<Options extends unknown[], Value> = (
  name: string,
  bytes: Uint8Array,
  ...options: Options
) => Value;

/**
 * Caches a reader for as long as a file's bytes are in use, because a site can show hundreds of figures from one file.
 * An unreadable file throws the same error object each time.
 */
export function readOnce<Options extends unknown[], Value>(
  read: Reader<Options, Value>,
): Reader<Options, Value> {
  const files = new WeakMap<Uint8Array, Map<string, Value | UnreadableResultError>>();
  return (name, bytes, ...options) => {
    const outcomes = files.get(bytes) ?? new Map<string, Value | UnreadableResultError>();
    files.set(bytes, outcomes);
    const key = JSON.stringify([name, options]);
    try {
      if (!outcomes.has(key)) outcomes.set(key, read(name, bytes, ...options));
    } catch (error) {
      if (!(error instanceof UnreadableResultError)) throw error;
      outcomes.set(key, error);
    }
    const outcome = outcomes.get(key);
    if (outcome instanceof UnreadableResultError) throw outcome;
    return outcome as Value;
  };
}
