/**
 * Removes the byte order mark that some editors, spreadsheets and shells write. Parsers call this
 * themselves, so digests still cover the file as it is.
 */
export function stripByteOrderMark(text: string): string {
  return text.startsWith("\uFEFF") ? text.slice(1) : text;
}
