import { quoteInput } from "../text/quote-input.ts";
import { sampledRowsMax } from "./choose-separator.ts";
import { sampleRows } from "./sample-rows.ts";
import { type CellSeparator, hasBareQuote } from "./split-rows.ts";

// This is a guess, so it only leads to a warning, and never changes how a table is read.

type Row = readonly string[];

/** A separator, and the header that it gives. */
export type TableReading = { readonly separator: CellSeparator; readonly heading: Row };

const separatorNames = { "\t": "tabs", ";": "semicolons", ",": "commas" } as const;

/** A warning leaves out further headings. */
const quotedHeadingsMax = 3;

/** Returns a reading with another separator that splits the leading rows evenly, and explains their quotes as well. */
export function findOtherReading(
  text: string,
  guess: CellSeparator,
  headerIndex = 0,
): TableReading | undefined {
  const guessedWidth = getHeading(sampleRows(text, guess, headerIndex)).length;
  const leavesQuote = (each: CellSeparator) =>
    hasBareQuote(text, each, headerIndex + sampledRowsMax);
  for (const separator of ["\t", ";", ","] as const) {
    if (separator === guess || (leavesQuote(separator) && !leavesQuote(guess))) continue;
    const all = sampleRows(text, separator, headerIndex);
    const rows = guessedWidth > 1 ? all : dropTitlesAndFootnotes(all);
    const heading = getHeading(rows);
    // Commas are common in cells, so they must also give as many columns.
    const widthMin = Math.max(2, separator === "," ? guessedWidth : 0);
    const isEven = rows.length > 1 && rows.every((row) => row.length === rows[0]?.length);
    if (isEven && heading.length >= widthMin) return { separator, heading };
  }
  return undefined;
}

/** Returns the sentence of a warning that names both readings. */
export function formatReadings(used: TableReading, other: TableReading): string {
  return `The file is split at ${formatReading(used)}, but could be split at ${formatReading(other)}`;
}

function getHeading([header = []]: readonly Row[]): Row {
  const cells = header.map((cell) => cell.trim());
  return cells.slice(0, cells.findLastIndex((cell) => cell !== "") + 1);
}

function dropTitlesAndFootnotes(rows: readonly Row[]): readonly Row[] {
  const isSplit = (row: Row) => row.length > 1;
  return rows.slice(rows.findIndex(isSplit), rows.findLastIndex(isSplit) + 1);
}

function formatReading({ separator, heading }: TableReading): string {
  const quoted = heading.slice(0, quotedHeadingsMax).map((cell) => quoteInput(cell));
  const more = heading.length > quotedHeadingsMax ? ", …" : "";
  return `${separatorNames[separator]} (${quoted.join(", ")}${more})`;
}
