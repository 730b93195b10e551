/** Formats rows as CSV. Non-ASCII text gets a byte order mark, without which Excel assumes the local code page. */
export function formatCsv(rows: readonly (readonly string[])[]): string {
  const text = rows.map(formatCsvLine).join("");
  return /[\u0080-\uffff]/.test(text) ? `\ufeff${text}` : text;
}

/** Formats one line. Cells with a separator, a quote or a line break are quoted. */
export function formatCsvLine(cells: readonly string[]): string {
  return `${cells.map(formatCsvCell).join(",")}\r\n`;
}

function formatCsvCell(text: string): string {
  return /[",\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}

/**
 * Escapes user text for spreadsheets: a leading formula character or apostrophe is prefixed with an apostrophe, which
 * `unescapeFormula` removes. The same applies after a semicolon, tab or line break, where a spreadsheet may start a
 * cell despite quotes. Do not pass numbers: -67.99 must stay a number.
 */
export function escapeFormula(text: string): string {
  return text.replaceAll(/[=+\-@＝＋－＠\t\r\n']/g, (sign, offset: number) =>
    offset === 0 || /[;\t\r\n]/.test(text.charAt(offset - 1)) ? `'${sign}` : sign,
  );
}

/** Reverses `escapeFormula`. */
export function unescapeFormula(cell: string): string {
  return cell.replaceAll(/(^|[;\t\r\n])'/g, "$1");
}
