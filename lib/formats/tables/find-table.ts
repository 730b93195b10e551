import { type Separator, splitRows } from "./split-rows.ts";

/** A table as it stands in a file. */
export type FoundTable = {
  readonly separator: Separator;
  /** Without spaces around its words, and without the empty columns at its end. */
  readonly heading: readonly string[];
  /** The row of the heading, which counts from 1. */
  readonly row: number;
  /** Below the heading, without rows that are empty. Cells past the heading are cut where they are empty. */
  readonly rows: readonly TableRow[];
};

export type TableRow = { readonly row: number; readonly cells: readonly string[] };

export type TableProblem =
  | { readonly code: "empty" }
  /** No row is a heading; `found` is the one that was probably meant as one. */
  | { readonly code: "heading"; readonly row: number; readonly found: readonly string[] }
  /** A quote is not closed, or stands in a bare cell. */
  | { readonly code: "quote"; readonly row: number }
  /** This row is one too many. */
  | { readonly code: "length"; readonly row: number };

/** How many rows may stand above a heading: titles, notes, the line that tells a spreadsheet the separator. */
const aboveMax = 20;

const separators = [",", ";", "\t"] as const satisfies readonly Separator[];

/**
 * Finds the table in a text as people save one: its cells are separated by commas, semicolons or tabs, and
 * titles may stand above the heading, which `isHeading` knows by its cells, or by the row that comes next.
 */
export function findTable(
  text: string,
  isHeading: (cells: readonly string[], next: readonly string[]) => boolean,
):
  | { readonly ok: true; readonly value: FoundTable }
  | { readonly ok: false; readonly problem: TableProblem } {
  const found = findHeading(text, isHeading);
  return "heading" in found
    ? tableAt(text, found.separator, found.row - 1)
    : { ok: false, problem: found };
}

/** Finds only the heading, for callers that read the rows one by one. */
export function findHeading(
  text: string,
  isHeading: (cells: readonly string[], next: readonly string[]) => boolean,
): Pick<FoundTable, "separator" | "heading" | "row"> | TableProblem {
  for (const separator of separators) {
    const above = splitRows(text, separator, aboveMax + 1);
    const rows = (above.ok ? above.value : []).map(headingOf);
    const at = rows.findIndex((cells, index) => {
      const next = rows.slice(index + 1).find((below) => below.length > 0);
      return isHeading(cells, next ?? []);
    });
    if (at !== -1) return { separator, heading: rows[at] ?? [], row: at + 1 };
  }
  return withoutHeading(text);
}

function tableAt(text: string, separator: Separator, at: number): ReturnType<typeof findTable> {
  const split = splitRows(text, separator);
  if (!split.ok) return split;
  const heading = headingOf(split.value[at] ?? []);
  const rows = split.value.flatMap((cells, index) => {
    if (index <= at || cells.every((cell) => cell.trim() === "")) return [];
    return [{ row: index + 1, cells: withoutEmptyEnd(cells, heading.length) }];
  });
  return { ok: true, value: { separator, heading, row: at + 1, rows } };
}

function headingOf(cells: readonly string[]): readonly string[] {
  return withoutEmptyEnd(
    cells.map((cell) => cell.trim()),
    0,
  );
}

/** Drops empty trailing cells: spreadsheets write a separator for each column that was ever used. */
function withoutEmptyEnd(cells: readonly string[], least: number): readonly string[] {
  const last = cells.findLastIndex((cell) => cell.trim() !== "");
  return cells.slice(0, Math.max(last + 1, least));
}

/** Reports the row that is most likely meant as the heading: the first with several cells, if any. */
function withoutHeading(text: string): TableProblem {
  const candidates = separators.flatMap((separator) => {
    const split = splitRows(text, separator, aboveMax + 1);
    const rows = split.ok ? split.value : [];
    const at = rows.findIndex((cells) => headingOf(cells).length > 1);
    return at === -1 ? [] : [{ row: at + 1, found: headingOf(rows[at] ?? []) }];
  });
  const [best] = candidates.sort((a, b) => a.row - b.row || b.found.length - a.found.length);
  if (best !== undefined) return { code: "heading", ...best };
  const split = splitRows(text, ",", aboveMax + 1);
  if (!split.ok) return split.problem;
  const at = split.value.findIndex((cells) => headingOf(cells).length > 0);
  const found = split.value[at];
  return found === undefined ? { code: "empty" } : { code: "heading", row: at + 1, found };
}
