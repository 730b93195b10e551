/** Formats rows as CSV. Non-ASCII text gets a byte order mark, without which Excel assumes the local code page. */
export function csvFile(rows: readonly (readonly string[])[]): string {
  const text = rows.map(csvLine).join("");
  return /[\u0080-\uffff]/.test(text) ? `\ufeff${text}` : text;
}

/** One line. Cells with a separator, a quote or a line break are quoted. */
export function csvLine(cells: readonly string[]): string {
  return `${cells.map(csvCell).join(",")}\r\n`;
}

function csvCell(text: string): string {
  return /[",\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}

/**
 * Escapes user text for spreadsheets: a leading formula character or apostrophe gets an apostrophe in front,
 * which `unguarded` removes. So does one after a semicolon, tab or line break, where a spreadsheet may start a
 * cell despite quotes. Do not pass numbers: -67.99 must stay a number.
 */
export function guarded(words: string): string {
  return words.replaceAll(/[=+\-@＝＋－＠\t\r\n']/g, (sign, at: number) =>
    at === 0 || /[;\t\r\n]/.test(words.charAt(at - 1)) ? `'${sign}` : sign,
  );
}

/** Reverses `guarded`. */
export function unguarded(cell: string): string {
  return cell.replaceAll(/(^|[;\t\r\n])'/g, "$1");
}
