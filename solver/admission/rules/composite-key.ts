// A composite key is one string: its parts joined by `/`, as in `ann/EUR`. Within a part, `%` is written `%25` and `/`
// is written `%2F`, so that different lists of parts never give the same key.

export function joinKeyParts(parts: readonly string[]): string {
  return parts.map((part) => part.replaceAll("%", "%25").replaceAll("/", "%2F")).join("/");
}

/** Returns the parts of a key, or undefined if `joinKeyParts` cannot have produced it. */
export function splitKeyParts(key: string): readonly string[] | undefined {
  if (!key.includes("%")) return key.split("/");
  const parts = key.split("/").map((part) => part.replaceAll("%2F", "/").replaceAll("%25", "%"));
  return joinKeyParts(parts) === key ? parts : undefined;
}
