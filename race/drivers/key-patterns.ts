// Tells random ids from keys with a meaning, such as `INV-0002-x7f3k2`, by the characters that their values have in
// common. A single value cannot show that, because a random one may have a dash or a word anywhere.

const varyingCharacter = "?";

/** A constant label, as in `user_…`, hides nothing. */
const labelPattern = /^(?:[a-z]+[_-])*/i;

/** These formats have constant parts, such as a version or the first digits of a time: UUID, cuid and ULID. */
const knownPatterns = [
  /^[\da-f?]{8}(?:-[\da-f?]{4}){3}-[\da-f?]{12}$/i,
  /^c[\da-z?]{24}$/,
  /^0[\da-z?]{25}$/i,
];

/** Any other id has no fixed separator. One or two characters in a row may be constant by chance. */
const randomPattern = /^(?!.*[^?]{3})[\da-z?]{12,}$/i;

/**
 * Adds a value to a pattern, which has the common characters of all values and `?` elsewhere. The pattern is empty once
 * the values cannot be ids of one format.
 */
export function extendKeyPattern(pattern: string | undefined, value: string): string {
  if (!/^[\w-]+$/.test(value)) return "";
  if (pattern === undefined) return value;
  if (pattern.length !== value.length) return "";
  return [...pattern]
    .map((known, index) => (known === value[index] ? known : varyingCharacter))
    .join("");
}

/** Returns whether a pattern is that of random ids. */
export function isRandomKeyPattern(pattern: string): boolean {
  const id = pattern.replace(labelPattern, "");
  return (
    id.includes(varyingCharacter) &&
    [...knownPatterns, randomPattern].some((format) => format.test(id))
  );
}
