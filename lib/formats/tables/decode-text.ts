import { failure, type Result, success } from "../result.ts";

type DecodedText = {
  readonly text: string;
  /** Set when the encoding was guessed. */
  readonly guessedEncoding?: "Windows-1252";
};

/**
 * Decodes UTF-8, UTF-16 or Windows-1252, and removes a byte order mark. Rejects text that appears to be in another
 * code page, unless `encoding` names that code page. The error is a phrase that callers append to "cannot be read: ".
 */
export function decodeText(bytes: Uint8Array, encoding?: string): Result<DecodedText, string> {
  if (encoding !== undefined) return decodeAs(bytes, encoding);
  const utf16 = detectUtf16(bytes);
  if (utf16 !== undefined) return success({ text: new TextDecoder(utf16).decode(bytes) });
  const text = tryDecode(bytes, "utf-8");
  if (text !== undefined) return success({ text });
  const windows1252Text = decodeWindows1252(bytes);
  if (!notWindows1252Pattern.test(windows1252Text))
    return success({ text: windows1252Text, guessedEncoding: "Windows-1252" });
  const reason = `line ${findFirstInvalidLine(bytes)} is not valid UTF-8 and the encoding could not be detected; save the file as UTF-8 or specify its encoding`;
  return failure(reason);
}

/** Decodes UTF-8 or UTF-16, and guesses no other encoding. UTF-16 starts with a byte order mark or with ASCII text. */
export function decodeUnicode(bytes: Uint8Array): Result<string, string> {
  const encoding = detectUtf16(bytes.subarray(0, 4)) ?? "utf-8";
  const text = tryDecode(bytes, encoding);
  return text === undefined
    ? failure(`it is not valid ${encoding.toUpperCase()}; save it as UTF-8`)
    : success(text);
}

function decodeAs(bytes: Uint8Array, encoding: string): Result<DecodedText, string> {
  try {
    const { encoding: name } = new TextDecoder(encoding);
    if (name === "windows-1252") return success({ text: decodeWindows1252(bytes) });
    const text = tryDecode(bytes, name);
    return text === undefined ? failure(`it is not valid ${name}`) : success({ text });
  } catch {
    const reason = `unknown encoding "${encoding}"; use a name such as windows-1250 or shift_jis`;
    return failure(reason);
  }
}

function tryDecode(bytes: Uint8Array, encoding: string): string | undefined {
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    return undefined;
  }
}

/** Detects UTF-16 by its byte order mark, or by the zero bytes of ASCII characters. */
function detectUtf16(bytes: Uint8Array): "utf-16le" | "utf-16be" | undefined {
  const [first, second] = bytes;
  if (first === 0xff && second === 0xfe) return "utf-16le";
  if (first === 0xfe && second === 0xff) return "utf-16be";
  const start = bytes.subarray(0, 200);
  const countZeros = (parity: number) =>
    start.filter((byte, index) => index % 2 === parity && byte === 0).length;
  if (start.length < 4 || bytes.length % 2 === 1) return undefined;
  if (countZeros(1) > start.length / 4 && countZeros(0) === 0) return "utf-16le";
  if (countZeros(0) > start.length / 4 && countZeros(1) === 0) return "utf-16be";
  return undefined;
}

/**
 * The characters that Windows-1252 assigns to the bytes 0x80 to 0x9F. Some releases of Node decode these bytes as
 * Latin-1 instead.
 */
const windows1252Range = "€\x81‚ƒ„…†‡ˆ‰Š‹Œ\x8dŽ\x8f\x90‘’“”•–—˜™š›œ\x9džŸ";

function decodeWindows1252(bytes: Uint8Array): string {
  return new TextDecoder("windows-1252")
    .decode(bytes)
    .replaceAll(/[\x80-\x9f]/g, (control) => windows1252Range.charAt(control.charCodeAt(0) - 0x80));
}

/**
 * Signs that text is not Windows-1252: an unassigned character, three non-ASCII characters in a row
 * (Cyrillic, Japanese), symbols inside words (Central European letters), or misread UTF-8.
 */
const notWindows1252Pattern =
  /[\x80-\x9f]|[\x80-\uffff]{3}|\p{L}[£¥¯³¹¼¾¿]|[£¥¯³¹¼¾]\p{L}|[Â-Å][\xa0-\xbf€‚ƒ„…†‡ˆ‰Š‹ŒŽ‘-”•–—˜™š›œžŸ]|â€/u;

function findFirstInvalidLine(bytes: Uint8Array): number {
  const [before = ""] = new TextDecoder().decode(bytes).split("\ufffd", 1);
  return before.split(/\r\n|\r|\n/).length;
}
