import { amountText } from "@receipts/formats/site/benchmark-texts.ts";
import { element, type Markup, type MarkupElement, mark } from "../markup/markup.ts";
import { columnHead, numberCell, numberHead, row, rowHead, scrollable, table } from "./table.ts";

/** A subject, and how often each outcome occurred. */
export type CountRow = { readonly name: Markup; readonly counts: readonly number[] };

/** Renders a table of counts. Marks any nonzero count in the `bad` columns. */
export function countTable(
  title: string,
  [first, ...columns]: readonly string[],
  rows: readonly CountRow[],
  bad: readonly number[] = [],
): MarkupElement {
  const count = (value: number, at: number) => {
    const text = amountText(value);
    return numberCell(value !== 0 && bad.includes(at) ? mark("bad", text) : text);
  };
  const counted = table({
    class: "counts",
    label: title,
    head: [columnHead(first), columns.map(numberHead)],
    rows: rows.map(({ name, counts }) => row(rowHead(name), counts.map(count))),
  });
  return element("div", { class: "wide" }, scrollable(title, counted));
}
