/**
 * Encodes page state as a URL fragment, without the `#`: a format prefix, then `name=value` fields joined by `&`, as
 * in `w1:n=24&seed=7`.
 */

/** The maximum length of a fragment. Longer links may break when they are shared. */
export const fragmentLengthMax = 8000;

/** The longest edited file that a share link may carry, in UTF-16 code units. */
export const sharedTextLengthMax = 100_000;

/** A letter for the widget and a version number, such as `w1:`. */
type FormatPrefix = `${string}:`;

/** Returns the fragment, or undefined if it would be too long for a link. */
export function encodeFragmentFields(
  format: FormatPrefix,
  fields: readonly (readonly [string, string])[],
): string | undefined {
  const fragment = format + fields.map(([name, value]) => `${name}=${value}`).join("&");
  return fragment.length > fragmentLengthMax ? undefined : fragment;
}

export type FragmentError = "version" | "too long" | "malformed";

export type ParsedFields =
  /** The fragment is empty or does not belong to this widget. */
  | { readonly tag: "none" }
  | { readonly tag: "fields"; readonly fields: ReadonlyMap<string, string> }
  | { readonly tag: "refused"; readonly error: FragmentError };

/** Parses an untrusted fragment. Rejects it if a field is unknown or repeated. */
export function parseFragmentFields(
  fragment: string,
  format: FormatPrefix,
  isKnown: (name: string) => boolean,
): ParsedFields {
  const [name = ""] = /^[a-z]\d+:/.exec(fragment) ?? [];
  if (name[0] !== format[0]) return { tag: "none" };
  if (name !== format) return { tag: "refused", error: "version" };
  if (fragment.length > fragmentLengthMax) return { tag: "refused", error: "too long" };
  const fields = new Map<string, string>();
  const text = fragment.slice(format.length);
  for (const field of text === "" ? [] : text.split("&")) {
    const separatorIndex = field.indexOf("=");
    const key = field.slice(0, Math.max(separatorIndex, 0));
    if (!isKnown(key) || fields.has(key)) return { tag: "refused", error: "malformed" };
    fields.set(key, field.slice(separatorIndex + 1));
  }
  return { tag: "fields", fields };
}
