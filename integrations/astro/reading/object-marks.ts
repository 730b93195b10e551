import { escapePointerToken } from "@receipts/formats/json/json-pointer.ts";
import { isNumeric, type NumberFormat } from "receipts/results/figure-format.ts";
import {
  type MarkAttributes,
  markAttribute,
  markFigure,
  type markTable,
  objectMarkAttribute,
} from "receipts/results/marks.ts";
import { readObjectEntries } from "receipts/results/result-table.ts";
import { getResultValue, isReadAsJson } from "receipts/results/result-value.ts";

/** The marks that let an audit check a table. */
export type TableMarks = {
  readonly attributes: Readonly<Record<string, string>>;
  /** The marks of single cells, by row and column. */
  readonly cellAttributes?: readonly (readonly (MarkAttributes | undefined)[])[];
};

type TableSource = Omit<Parameters<typeof markTable>[0], "headers" | "rows" | "rowCount">;

/** Returns the marks of a table from a JSON object, whose values every audit checks as figures. Undefined for other tables. */
export function markObjectTable(
  bytes: Uint8Array,
  source: TableSource,
  { rows, attributes }: ReturnType<typeof markTable>,
): TableMarks | undefined {
  const { run, output, isInput, language, columns, formats } = source;
  const entries = readObjectEntries(output, bytes, source);
  if (entries === undefined) return undefined;
  const markCell = (text: string, row: number, column: number) => {
    const pointer = `${source.pointer ?? ""}/${escapePointerToken(entries[row]?.[0] ?? "")}`;
    const isValue = columns ? columns[column]?.[0] === "value" : column === 1;
    if (!isValue || !isReadAsJson(output, pointer)) return undefined;
    const found = getResultValue(output, bytes, pointer);
    if (!found.ok) return undefined;
    const format = formats?.[column];
    const written = format === undefined && text.startsWith("-") ? keepHyphen(text) : undefined;
    const figure = { run, output, isInput, pointer, value: found.value };
    const mark = markFigure({ ...figure, language, format, ...written });
    return mark.text === text ? mark.attributes : undefined;
  };
  return {
    attributes: { [objectMarkAttribute]: attributes[markAttribute] },
    cellAttributes: rows.map((cells, row) =>
      cells.map((text, column) => markCell(text, row, column)),
    ),
  };
}

/** Returns the format of a negative number as a table writes it. A plain figure would have a typographic minus sign. */
function keepHyphen(text: string): { language: string; format: NumberFormat } | undefined {
  const decimals = text.split(".")[1]?.length ?? 0;
  if (!isNumeric(text) || decimals > 20) return undefined;
  return { language: "en", format: { useGrouping: false, minimumFractionDigits: decimals } };
}
