/**
 * Removes the byte order mark that some editors, spreadsheets and shells write. Parsers call this function, and file
 * readers do not, so that digests are computed from the unmodified file.
 */
export function stripByteOrderMark(text: string): string {
  return text.startsWith("\uFEFF") ? text.slice(1) : text;
}
