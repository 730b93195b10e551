/**
 * Encodes page state as a URL fragment, without the `#`: a format prefix, then `name=value` fields joined by `&`, as
 * in `w1:n=24&seed=7`.
 */

/**
 * The maximum length of a fragment. Longer links may break when they are shared. They are neither created nor accepted.
 */
export const fragmentLengthMax = 8000;

/**
 * The longest edited file that a share link may carry, in UTF-16 code units. A longer one is neither shared nor
 * accepted.
 */
export const sharedTextLengthMax = 100_000;

/** A letter for the widget and a version number, such as `w1:`. */
type FormatPrefix = `${string}:`;

/** Returns the fragment, or undefined if it would be too long for a link. */
export function encodeFragmentFields(
  formatPrefix: FormatPrefix,
  fields: readonly (readonly [string, string])[],
): string | undefined {
  const fragment = formatPrefix + fields.map(([name, value]) => `${name}=${value}`).join("&");
  return fragment.length > fragmentLengthMax ? undefined : fragment;
}

export type FragmentError = "version" | "too long" | "malformed";

export type ParsedFields =
  /** The fragment is empty or does not belong to this widget. */
  | { readonly tag: "none" }
  | { readonly tag: "fields"; readonly fields: ReadonlyMap<string, string> }
  | { readonly tag: "rejected"; readonly error: FragmentError };

/** Parses an untrusted fragment. Rejects it if a field is unknown or repeated. */
export function parseFragmentFields(
  fragment: string,
  formatPrefix: FormatPrefix,
  isKnown: (name: string) => boolean,
): ParsedFields {
  const [prefix = ""] = /^[a-z]\d+:/.exec(fragment) ?? [];
  if (prefix[0] !== formatPrefix[0]) return { tag: "none" };
  if (prefix !== formatPrefix) return { tag: "rejected", error: "version" };
  if (fragment.length > fragmentLengthMax) return { tag: "rejected", error: "too long" };
  const fields = new Map<string, string>();
  const text = fragment.slice(formatPrefix.length);
  for (const field of text === "" ? [] : text.split("&")) {
    const separatorIndex = field.indexOf("=");
    const key = field.slice(0, Math.max(separatorIndex, 0));
    if (!isKnown(key) || fields.has(key)) return { tag: "rejected", error: "malformed" };
    fields.set(key, field.slice(separatorIndex + 1));
  }
  return { tag: "fields", fields };
}
