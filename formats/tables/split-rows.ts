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
 * Splits a text by RFC 4180, or with another separator, into its rows, each a list of its cells. Rows end as on
 * any system, and spaces may stand around quotes. A row that cannot be read, where a quote is not closed or
 * stands in the middle of a bare cell, is answered by its number, which counts from 1; so is the first row that
 * is one too many. With `most`, only so many rows are read.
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
): { readonly cells: readonly string[]; readonly next: number } | undefined {
  const cells: string[] = [];
  for (let at = start; ; ) {
    const found = cellAt(text, at, formsOf[separator]);
    if (found === undefined) return undefined;
    cells.push(found.cell);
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
  return { cell, end: found[0], next: found.index + found[0].length };
}

/** The offset behind the closing quote, or behind the text. A pattern over a long cell would need a stack as long. */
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
