import { formatMeasurement } from "@receipts/formats/site/benchmark-format.ts";
import { createVerdictBadge, element, type Markup, type MarkupElement } from "../markup/markup.ts";
import { columnHead, numberCell, numberHead, row, rowHead, scrollable, table } from "./table.ts";

/** A row of the table: a name, and how often each outcome occurred. */
export type CountRow = { readonly name: Markup; readonly counts: readonly number[] };

/** Renders a table of counts. Highlights any nonzero count in `failureColumns`. */
export function renderCountTable(
  title: string,
  [first, ...columns]: readonly string[],
  rows: readonly CountRow[],
  failureColumns: readonly number[] = [],
): MarkupElement {
  const renderCount = (value: number, column: number) => {
    const text = formatMeasurement(value);
    return numberCell(
      value !== 0 && failureColumns.includes(column) ? createVerdictBadge("bad", text) : text,
    );
  };
  const content = table({
    class: "counts",
    label: title,
    head: [columnHead(first), columns.map(numberHead)],
    rows: rows.map(({ name, counts }) => row(rowHead(name), counts.map(renderCount))),
  });
  return element("div", { class: "wide" }, scrollable(title, content));
}
