import { escapePointerToken } from "@receipts/formats/json/json-pointer.ts";
import { type CsvDialect, isReadAsCsv } from "../../results/csv.ts";
import { convertToUtf8 } from "../../results/declared-encoding.ts";
import { formatFigureValue, isNumeric } from "../../results/figure-format.ts";
import { expandMarkerFile, type NamedFiles } from "../../results/file-names.ts";
import { readListing } from "../../results/listing.ts";
import type { ListingMark, MarkFormat } from "../../results/marks.ts";
import { fillLayout } from "../../results/number-layout.ts";
import { getTableDialect, hasRecordsAt, readComponentTable } from "../../results/result-table.ts";
import { decodeTerminalText, UnreadableResultError } from "../../results/result-text.ts";
import { countEntries, getResultValue } from "../../results/result-value.ts";
import { readScaledTable, scaleInteger } from "../../results/scaled-integers.ts";
import { type Comparison, compareCode } from "./compare-code.ts";
import type { PageFigure } from "./find-figures.ts";
import { collapseSpaces } from "./html.ts";
import { findReplacedNumbers } from "./replaced-numbers.ts";

type Figure<Kind> = Extract<PageFigure, { kind: Kind }>;
type Cells = readonly (readonly string[])[];
type Cell = { label: string; value: string; shown: string; row: number; column: number };

/** Numbers and words, which no renderer rewrites. */
const simpleValue = /^[-+$]?[a-z\d]+(?:[-.,:/ ][a-z\d]+)*%?$/i;

/** Returns the run and the output that a figure shows. Both are empty for a broken one. */
export function getSource(figure: PageFigure): { run: string; output: string } {
  if (figure.kind === "marker") return { run: figure.target.id, output: figure.target.file };
  if (figure.kind !== "mark") return { run: "", output: "" };
  return { output: "command", ...figure.mark };
}

/** Returns the encoding that a figure declares for its file. */
export function getEncoding(figure: PageFigure): string | undefined {
  if (figure.kind === "marker") return figure.target.encoding;
  return figure.kind === "mark" && figure.mark.kind !== "command"
    ? figure.mark.encoding
    : undefined;
}

/** Returns a marker with the full name of its output. A component's mark already has it. */
export function withFullName(
  figure: PageFigure,
  runs: readonly (NamedFiles & { readonly id: string })[],
): PageFigure {
  if (figure.kind !== "marker") return figure;
  const { target } = figure;
  const run = runs.find(({ id }) => id === target.id);
  if (run === undefined) return figure;
  return { ...figure, target: { ...target, file: expandMarkerFile(run, target.file) } };
}

/** Returns the part of a run that a figure shows. A marker's name can mean an output or an input. */
export function getSourceKind(figure: PageFigure): "output" | "input" | "command" | "marker" {
  if (figure.kind !== "mark") return figure.kind === "marker" ? "marker" : "output";
  const { mark } = figure;
  if (mark.kind === "input" || mark.kind === "command") return mark.kind;
  return "isInput" in mark && mark.isInput ? "input" : "output";
}

/** Compares a figure with its output, input or command. `bytes` is undefined if that is not published. */
export function compareFigure(figure: PageFigure, bytes: Uint8Array | undefined): Comparison {
  if (figure.kind === "broken mark") return { difference: figure.reason };
  if (figure.kind === "broken marker") return "not compared";
  const { run, output } = getSource(figure);
  const source = `${run} ${output}`;
  if (bytes === undefined) {
    const part = getSourceKind(figure) === "input" ? "input" : "output";
    // A marker may be an example, or belong to another project.
    return figure.kind === "marker"
      ? "not compared"
      : { difference: `the page shows ${source}, which is not a published ${part}` };
  }
  try {
    const converted = convertToUtf8(output, bytes, { encoding: getEncoding(figure) });
    return figure.kind === "mark"
      ? compareMark(figure, source, converted)
      : compareMarker(figure, source, converted);
  } catch (error) {
    // `Intl.NumberFormat` throws the last two for invalid options.
    if (![UnreadableResultError, RangeError, TypeError].some((type) => error instanceof type))
      throw error;
    return { difference: `${source} cannot be shown as it is marked: ${Object(error).message}` };
  }
}

function compareMark(
  { mark, text, exactText, cells }: Figure<"mark">,
  source: string,
  bytes: Uint8Array,
): Comparison {
  if (mark.kind === "command") {
    const command = new TextDecoder().decode(bytes);
    return compareLines(source, command.split(/\r\n?|\n/), exactText, 1);
  }
  if (isListingMark(mark)) {
    const all = readListing(mark.output, bytes, mark.kind === "input");
    const [first, last] = mark.lines ?? [1, all.length];
    if (mark.lines !== undefined && (first > last || last > all.length))
      return { difference: `${source} has no lines ${first} to ${last}` };
    return compareLines(source, all.slice(first - 1, last), exactText, first);
  }
  if (mark.kind === "table") {
    const [heading = [], ...rows] = readComponentTable(mark.output, bytes, mark);
    if (rows.length !== mark.rowCount) {
      return {
        difference: `${source} has ${rows.length} rows; the page was built from ${mark.rowCount}`,
      };
    }
    const table = [heading, ...rows.slice(0, mark.rows)];
    return compareTable(source, table, cells, ({ label, value, shown, row, column }) => {
      const format = row === 0 ? undefined : mark.formats[column];
      return compareText(
        label,
        value,
        format ? formatAsMarked(value.trim(), format, row - 1) : value,
        shown,
      );
    });
  }
  const { kind, output, pointer, format, csv } = mark;
  const label = `${kind === "count" ? "the length of " : ""}${source} ${pointer}`.trim();
  const value =
    kind === "count"
      ? countEntries(output, bytes, pointer, csv)?.toString()
      : readValue(output, bytes, pointer, csv);
  const compare = (each?: string) =>
    compareText(label, each, each && formatAsMarked(each, format, 0), text);
  // Releases before 0.8.0 did not format a number with spaces around it.
  return compare(value) === "same" ? "same" : compare(value?.trim());
}

function isListingMark(mark: Figure<"mark">["mark"]): mark is ListingMark {
  return mark.kind === "stream" || mark.kind === "output" || mark.kind === "input";
}

/** Indentation counts, because it can change what a program means. White space at the end of a line does not. */
function compareLines(
  source: string,
  lines: readonly string[],
  text: string,
  firstNumber: number,
): Comparison {
  const shown = text.split(/\r\n?|\n/);
  const index = (lines.length > shown.length ? lines : shown).findIndex(
    (_, at) => (lines[at] ?? "").trimEnd() !== (shown[at] ?? "").trimEnd(),
  );
  if (index === -1) return "same";
  const [expected, actual] = [lines, shown].map((each) => JSON.stringify(each[index] ?? ""));
  return {
    difference: `line ${firstNumber + index} of ${source} is ${expected}; the page says ${actual}`,
  };
}

function compareMarker(
  { target, text, spacedText, cells, codeBlocks }: Figure<"marker">,
  source: string,
  bytes: Uint8Array,
): Comparison {
  const { file, pointer, isMarkdown, table, csv } = target;
  const compareCells = (expected: Cells) =>
    compareTable(source, expected, cells, ({ label, value, shown }) =>
      compareRendered(label, value, shown),
    );
  if (
    table !== undefined ||
    (pointer !== undefined && !csv && hasRecordsAt(file, bytes, pointer))
  ) {
    const expected = readScaledTable(file, bytes, {
      ...target,
      ...table,
      csv: getTableDialect(file, bytes, target),
    });
    return cells.length > 0 ? compareCells(expected) : "not compared";
  }
  if (isMarkdown) return compareMarkdown(source, decodeTerminalText(file, bytes), spacedText);
  if (pointer !== undefined) {
    const value = readValue(file, bytes, pointer, csv);
    return compareRendered(
      `${source} ${pointer}`,
      value && scaleInteger(value, target.scale),
      text,
    );
  }
  if (isReadAsCsv(file, csv) && cells.length > 0)
    return compareCells(readScaledTable(file, bytes, target));
  // A renderer without tables shows the Markdown of one, which is no copy of the output.
  const shown = { text, codeBlocks: isReadAsCsv(file, csv) ? [] : codeBlocks };
  return compareCode(source, decodeTerminalText(file, bytes), shown);
}

/** Only the site's own renderer could tell what the output should look like, so it never counts as the same. */
function compareMarkdown(source: string, output: string, shown: string): Comparison {
  const replaced = findReplacedNumbers(output, shown);
  if (replaced === undefined) return "not compared";
  return { difference: `${source} has ${replaced.expected}; the page says ${replaced.shown}` };
}

/** Returns the first difference between two tables. */
function compareTable(
  source: string,
  table: Cells,
  shown: Cells,
  compareCell: (cell: Cell) => Comparison,
): Comparison {
  const [heading = [], ...rows] = table;
  if (shown.length - 1 !== rows.length) {
    return {
      difference: `expected ${rows.length} rows of ${source}; the page has ${shown.length - 1}`,
    };
  }
  const comparisons = shown.flatMap((cells, row) =>
    (cells.length > heading.length ? cells : heading).map((_, column) => {
      const place =
        row === 0
          ? `heading ${column + 1}`
          : `/${row - 1}/${escapePointerToken(heading[column] ?? "")}`;
      const value = table[row]?.[column] ?? "";
      return compareCell({
        label: `${source} ${place}`,
        value,
        shown: cells[column] ?? "",
        row,
        column,
      });
    }),
  );
  const inexact = comparisons.filter((comparison) => comparison !== "same");
  return inexact.find((comparison) => comparison !== "not compared") ?? inexact[0] ?? "same";
}

/** Compares text that went through a Markdown renderer, which may replace quotation marks, dashes and the like. */
function compareRendered(label: string, value: string | undefined, shown: string): Comparison {
  const comparison = compareText(label, value, value, shown);
  if (comparison === "same" || value === undefined || isNumeric(value.trim())) return comparison;
  return simpleValue.test(value.trim()) && simpleValue.test(shown) ? comparison : "not compared";
}

function compareText(
  label: string,
  value: string | undefined,
  expected: string | undefined,
  shown: string,
): Comparison {
  if (expected !== undefined && collapseSpaces(expected) === shown) return "same";
  const actual = value === undefined ? "does not exist" : `is ${collapseSpaces(value) || "empty"}`;
  const formatted = expected === undefined || expected === value ? "" : ` (${expected})`;
  return { difference: `${label} ${actual}${formatted}; the page says ${shown || "nothing"}` };
}

/** Returns the text of a value, or undefined if the value does not fit the layout at `index`. */
export function formatAsMarked(
  value: string,
  format: MarkFormat | undefined,
  index: number,
): string | undefined {
  if (typeof format !== "object") return formatFigureValue(value, "en", format);
  const layout = format.layouts[index];
  if (layout && isNumeric(value)) return fillLayout(value, layout, format);
  return formatFigureValue(value, format.language, format.options);
}

function readValue(
  output: string,
  bytes: Uint8Array,
  pointer: string,
  csv?: CsvDialect,
): string | undefined {
  const found = getResultValue(output, bytes, pointer, csv);
  return found.ok ? String(found.value) : undefined;
}
