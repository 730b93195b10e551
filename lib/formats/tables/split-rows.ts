/** How many rows a file may have, the heading included. */
export const rowsMax = 50_000;

export type Separator = "," | ";" | "\t";

export type SplitRows =
  | { readonly ok: true; readonly value: readonly (readonly string[])[] }
  | {
      readonly ok: false;
      readonly problem: { readonly code: "quote" | "length"; readonly row: number };
    };

/**
 * Splits text into rows of cells by RFC 4180, with any line ending and optional spaces around quotes.
 * Reports the first row (from 1) that has a misplaced quote or exceeds `rowsMax`. Stops after `most` rows,
 * if given.
 */
export function splitRows(text: string, separator: Separator = ",", most?: number): SplitRows {
  const rows: (readonly string[])[] = [];
  let at = text.startsWith("\ufeff") ? 1 : 0;
  while (rows.length !== most && at < text.length) {
    if (rows.length === rowsMax) return refused("length", rowsMax + 1);
    const found = rowAt(text, at, separator);
    if (found === undefined) return refused("quote", rows.length + 1);
    rows.push(found.cells);
    at = found.next;
  }
  return { ok: true, value: rows };
}

/** Reads the row at `start`. Returns undefined if a quote is misplaced or unclosed. */
export function rowAt(
  text: string,
  start: number,
  separator: Separator,
  trims = false,
): { readonly cells: readonly string[]; readonly next: number } | undefined {
  const cells: string[] = [];
  for (let at = start; ; ) {
    const found = cellAt(text, at, formsOf[separator]);
    if (found === undefined) return undefined;
    cells.push(trims && !found.isQuoted ? found.cell.trim() : found.cell);
    at = found.next;
    if (found.end !== separator) return { cells, next: at };
  }
}

function refused(code: "quote" | "length", row: number): SplitRows {
  return { ok: false, problem: { code, row } };
}

type Forms = { readonly end: RegExp; readonly bare: RegExp; readonly blanks: RegExp };

const formsOf: Readonly<Record<Separator, Forms>> = {
  ",": { end: /,|\r\n|\r|\n|$/y, bare: /[^",\r\n]*/y, blanks: /[ \t]*/y },
  ";": { end: /;|\r\n|\r|\n|$/y, bare: /[^";\r\n]*/y, blanks: /[ \t]*/y },
  "\t": { end: /\t|\r\n|\r|\n|$/y, bare: /[^"\t\r\n]*/y, blanks: / */y },
};

type Cell = {
  readonly cell: string;
  readonly isQuoted: boolean;
  /** The separator, a line's end, or nothing at the end of the text. */
  readonly end: string;
  readonly next: number;
};

/** Reads the cell that begins here; undefined where its quotes are not in place. */
function cellAt(text: string, at: number, { end, bare, blanks }: Forms): Cell | undefined {
  const start = endOf(blanks, text, at);
  const isQuoted = text[start] === '"';
  const stop = isQuoted ? quotedEnd(text, start) : endOf(bare, text, at);
  if (stop > text.length) return undefined;
  end.lastIndex = isQuoted ? endOf(blanks, text, stop) : stop;
  const found = end.exec(text);
  if (found === null) return undefined;
  const cell = isQuoted
    ? text.slice(start + 1, stop - 1).replaceAll('""', '"')
    : text.slice(at, stop);
  return { cell, isQuoted, end: found[0], next: found.index + found[0].length };
}

/**
 * Returns the offset after the closing quote, or one past the end. A regular expression would overflow the
 * stack on a long cell.
 */
function quotedEnd(text: string, start: number): number {
  for (let at = start + 1; ; at += 2) {
    const quote = text.indexOf('"', at);
    if (quote === -1) return text.length + 1;
    if (text[quote + 1] !== '"') return quote + 1;
    at = quote;
  }
}

function endOf(form: RegExp, text: string, start: number): number {
  form.lastIndex = start;
  form.exec(text);
  return form.lastIndex;
}
