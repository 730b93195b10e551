import { type EncodedState, fragmentLengthMax } from "../widget/encoded-state.ts";
import { compressText, decompressText } from "./compress-text.ts";

/**
 * Encodes page state as a URL fragment, without the `#`: a format prefix, then `name=value` fields joined by `&`, as
 * in `w1:n=24&seed=7`.
 */

/**
 * The longest edited file that a share link may carry, in UTF-16 code units. A longer one is neither shared nor
 * accepted.
 */
export const sharedTextLengthMax = 100_000;

/** A letter for the widget and a version number, such as `w1:`. */
type FormatPrefix = `${string}:`;

/** Whether a fragment was saved in this tab. The limits on a link's length then do not apply. */
export type FragmentTrust = { readonly isTrusted?: boolean };

type Fields = readonly (readonly [name: string, value: string])[];

export function encodeFragmentFields(formatPrefix: FormatPrefix, fields: Fields): EncodedState {
  const text = formatPrefix + fields.map(([name, value]) => `${name}=${value}`).join("&");
  return { text, fitsInLink: text.length <= fragmentLengthMax };
}

/** Encodes the fields, followed by the edited texts, which are deflated and encoded as base64url. */
export async function encodeWithTexts(
  formatPrefix: FormatPrefix,
  fields: Fields,
  texts: Fields,
): Promise<EncodedState> {
  const compressed = texts.map(async ([name, text]) => [name, await compressText(text)] as const);
  const state = encodeFragmentFields(formatPrefix, [...fields, ...(await Promise.all(compressed))]);
  const hasLongText = texts.some(([, text]) => text.length > sharedTextLengthMax);
  return hasLongText ? { ...state, fitsInLink: false } : state;
}

/** Decodes an edited text. Returns undefined if it is malformed or too long. */
export function decodeText(
  compressed: string,
  { isTrusted }: FragmentTrust,
): Promise<string | undefined> {
  return decompressText(compressed, isTrusted ? Number.POSITIVE_INFINITY : sharedTextLengthMax);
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
  { isTrusted }: FragmentTrust = {},
): ParsedFields {
  const [prefix = ""] = /^[a-z]\d+:/.exec(fragment) ?? [];
  if (prefix[0] !== formatPrefix[0]) return { tag: "none" };
  if (prefix !== formatPrefix) return { tag: "rejected", error: "version" };
  if (!isTrusted && fragment.length > fragmentLengthMax)
    return { tag: "rejected", error: "too long" };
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
