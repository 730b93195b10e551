import {
  compareFigure,
  formatAsMarked,
  getEncoding,
  getSource,
} from "../audit/standalone/compare-figure.ts";
import type { PageFigure } from "../audit/standalone/find-figures.ts";
import { convertToUtf8 } from "../results/declared-encoding.ts";
import { formatFigureValue } from "../results/figure-format.ts";
import { readListing } from "../results/listing.ts";
import type { Mark, MarkFormat } from "../results/marks.ts";
import { getTableDialect, readComponentTable } from "../results/result-table.ts";
import { UnreadableResultError } from "../results/result-text.ts";
import { getResultValue } from "../results/result-value.ts";
import { readScaledTable, scaleInteger } from "../results/scaled-integers.ts";
import type { OutputChange } from "./history.ts";

export type MarkedFigure = Extract<PageFigure, { kind: "mark" | "marker" }>;

/** An old and a new value, as the page formats them. The `label` of a cell names its row and column. */
export type Quotation = { readonly label: string; readonly before: string; readonly after: string };

/** `text` is undefined if the page's format cannot be applied to the value. */
type ShownValue = { readonly label: string; readonly text: string | undefined };

/**
 * Returns the changes that a reader could see in one figure, table or listing. `isComplete` is false if it may have had
 * others.
 */
export function findShownChanges(
  figure: MarkedFigure,
  { versions, isComplete }: OutputChange,
): { readonly quotations: readonly Quotation[]; readonly isComplete: boolean } {
  const unknown = { quotations: [], isComplete: false };
  // The audit's comparison shows that the page displays what its mark selects.
  if (versions === undefined || compareFigure(figure, versions.present) !== "same") return unknown;
  const [olds, values] = [readShown(figure, versions.before), readShown(figure, versions.after)];
  if (olds === undefined || olds.length !== values?.length) return unknown;
  const changes = values
    .map(({ label, text }, at) => ({ label, before: olds[at]?.text, after: text }))
    // A new value can change how many zeros pad the others in its column.
    .filter(({ before, after }) => !after || (before !== after && !isPadded(before, after)))
    .filter(({ before, after }) => before !== "" || after !== "");
  const quotations = changes.flatMap(({ label, before, after }) =>
    before && after ? { label, before, after } : [],
  );
  return { quotations, isComplete: isComplete && quotations.length === changes.length };
}

/** Returns whether two numbers differ only in the zeros at their ends, as `1.5` and `1.50` do. */
function isPadded(one = "", other: string): boolean {
  const trim = (text: string) => text.replace(/^([-−]?\d+)(?:\.0*|(\.\d*?)0*)$/, "$1$2");
  return trim(one) === trim(other);
}

function readShown(figure: MarkedFigure, bytes: Uint8Array): readonly ShownValue[] | undefined {
  try {
    const text = convertToUtf8(getSource(figure).output, bytes, { encoding: getEncoding(figure) });
    return figure.kind === "mark" ? readMark(figure.mark, text) : readMarker(figure, text);
  } catch (error) {
    if (error instanceof UnreadableResultError) return undefined;
    throw error;
  }
}

function readMark(mark: Mark, bytes: Uint8Array): readonly ShownValue[] {
  switch (mark.kind) {
    case "command":
    case "count":
      return [];
    case "value": {
      const found = getResultValue(mark.output, bytes, mark.pointer, mark.csv);
      const text = found.ok ? formatValue(String(found.value), mark.format, 0) : undefined;
      return [{ label: "", text }];
    }
    case "table": {
      const table = readComponentTable(mark.output, bytes, mark).slice(0, mark.rows + 1);
      return listCells(table, mark.formats);
    }
    default: {
      const [first, last] = mark.lines ?? [1];
      return listLines(mark.output, bytes).slice(first - 1, last);
    }
  }
}

function readMarker(
  { target, cells }: Extract<MarkedFigure, { kind: "marker" }>,
  bytes: Uint8Array,
): readonly ShownValue[] {
  const { file: output, pointer, table, csv, scale } = target;
  if (cells.length > 0) {
    const selection = { ...target, ...table, csv: getTableDialect(output, bytes, target) };
    return listCells(readScaledTable(output, bytes, selection), []);
  }
  if (pointer === undefined) return listLines(output, bytes);
  const found = getResultValue(output, bytes, pointer, csv);
  const value = found.ok ? scaleInteger(String(found.value), scale) : undefined;
  return [{ label: "", text: value && formatValue(value, undefined, 0) }];
}

function listLines(output: string, bytes: Uint8Array): readonly ShownValue[] {
  return readListing(output, bytes, false).map((line) => ({ label: "", text: line.trim() }));
}

function listCells(
  [heading = [], ...rows]: readonly (readonly string[])[],
  formats: readonly (MarkFormat | null)[],
): readonly ShownValue[] {
  const cells = rows.flatMap((values, row) => {
    const texts = heading.map((_, column) => {
      const [value, format] = [values[column]?.trim() ?? "", formats[column]];
      return format ? formatValue(value, format, row) : value;
    });
    return texts.map((text, column) => ({
      label: [column > 0 && texts[0], heading[column]?.trim()].filter(Boolean).join(" · "),
      text,
    }));
  });
  return [...heading.map((text) => ({ label: "", text: text.trim() })), ...cells];
}

/** A mark's layout fits only numbers of one length. A number that its caller has formatted has no other options. */
function formatValue(value: string, format: MarkFormat | undefined, row: number) {
  const text = formatAsMarked(value.trim(), format, row);
  if (text !== undefined || typeof format !== "object") return text;
  const { language, options } = format;
  return Object.keys(options).length > 0
    ? formatFigureValue(value.trim(), language, options)
    : undefined;
}
