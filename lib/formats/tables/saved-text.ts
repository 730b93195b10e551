export type SavedText =
  | {
      readonly ok: true;
      readonly text: string;
      /** Set when the encoding was guessed. */
      readonly taken?: "Windows-1252";
    }
  /** `why` continues "cannot be read: ". */
  | { readonly ok: false; readonly why: string };

/**
 * Decodes UTF-8, UTF-16 or Windows-1252, and removes a byte order mark. Refuses text that looks like
 * another code page, unless `encoding` names it.
 */
export function savedText(octets: Uint8Array, encoding?: string): SavedText {
  if (encoding !== undefined) return inEncoding(octets, encoding);
  const wide = wideEncoding(octets);
  if (wide !== undefined) return { ok: true, text: new TextDecoder(wide).decode(octets) };
  const text = decoded(octets, "utf-8");
  if (text !== undefined) return { ok: true, text };
  const western = inWindows1252(octets);
  if (!strange.test(western)) return { ok: true, text: western, taken: "Windows-1252" };
  const why = `line ${firstOddLine(octets)} is not valid UTF-8 and the encoding could not be detected; save the file as UTF-8 or specify its encoding`;
  return { ok: false, why };
}

function inEncoding(octets: Uint8Array, encoding: string): SavedText {
  try {
    const { encoding: name } = new TextDecoder(encoding);
    if (name === "windows-1252") return { ok: true, text: inWindows1252(octets) };
    const text = decoded(octets, name);
    return text === undefined ? { ok: false, why: `it is not valid ${name}` } : { ok: true, text };
  } catch {
    const why = `unknown encoding "${encoding}"; use a name such as windows-1250 or shift_jis`;
    return { ok: false, why };
  }
}

function decoded(octets: Uint8Array, encoding: string): string | undefined {
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(octets);
  } catch {
    return undefined;
  }
}

/** Detects UTF-16 by its byte order mark, or by the zero bytes of ASCII characters. */
function wideEncoding(octets: Uint8Array): "utf-16le" | "utf-16be" | undefined {
  const [first, second] = octets;
  if (first === 0xff && second === 0xfe) return "utf-16le";
  if (first === 0xfe && second === 0xff) return "utf-16be";
  const start = octets.subarray(0, 200);
  const zeros = (side: number) =>
    start.filter((octet, at) => at % 2 === side && octet === 0).length;
  if (start.length < 4 || octets.length % 2 === 1) return undefined;
  if (zeros(1) > start.length / 4 && zeros(0) === 0) return "utf-16le";
  if (zeros(0) > start.length / 4 && zeros(1) === 0) return "utf-16be";
  return undefined;
}

/** What Windows-1252 has between 0x80 and 0x9F. Some releases of Node decode these as if it were Latin-1. */
const upper = "€\x81‚ƒ„…†‡ˆ‰Š‹Œ\x8dŽ\x8f\x90‘’“”•–—˜™š›œ\x9džŸ";

function inWindows1252(octets: Uint8Array): string {
  return new TextDecoder("windows-1252")
    .decode(octets)
    .replaceAll(/[\x80-\x9f]/g, (control) => upper.charAt(control.charCodeAt(0) - 0x80));
}

/**
 * Signs that text is not Windows-1252: an unassigned character, three non-ASCII characters in a row
 * (Cyrillic, Japanese), symbols inside words (Central European letters), or misread UTF-8.
 */
const strange =
  /[\x80-\x9f]|[\x80-\uffff]{3}|\p{L}[£¥¯³¹¼¾¿]|[£¥¯³¹¼¾]\p{L}|[Â-Å][\xa0-\xbf€‚ƒ„…†‡ˆ‰Š‹ŒŽ‘-”•–—˜™š›œžŸ]|â€/u;

function firstOddLine(octets: Uint8Array): number {
  const [before = ""] = new TextDecoder().decode(octets).split("\ufffd", 1);
  return before.split(/\r\n|\r|\n/).length;
}
