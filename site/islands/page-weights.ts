import { element, type Markup } from "@receipts/markup/markup.ts";
import {
  columnHead,
  numberCell,
  numberHead,
  row,
  rowHead,
  scrollable,
  table,
} from "@receipts/markup/table.ts";
import { accessibilityMessages } from "../i18n/en/accessibility.ts";
import { defineWidget, pageLanguage } from "./widget/define.ts";
import { setContent } from "./widget/elements.ts";
import { fetchText } from "./widget/load.ts";

// The page sizes are measured on the built pages. They cannot be embedded in one of those pages, so this widget
// fetches them.

const messages = accessibilityMessages[pageLanguage];
const labels = messages.weightTable;
/** The size categories of a page. `reading` is its HTML and CSS. */
const columns = ["reading", "scripts", "fonts"] as const;

type Sizes = Readonly<Record<(typeof columns)[number], number>>;
type WeightReport = {
  readonly budget: Sizes;
  readonly pages: readonly (Sizes & { readonly page: string; readonly requests: number })[];
  readonly parts: readonly {
    readonly part: keyof typeof labels.partNames;
    readonly bytes: number;
    readonly bytesMax: number;
  }[];
};

defineWidget("page-weights", (host) => {
  fetchText(host.dataset["report"] ?? "")
    .then((text) => setContent(host, renderTables(JSON.parse(text))))
    .catch(() => setContent(host, messages.weightUnavailable));
});

function renderTables({ budget, pages, parts }: WeightReport): Markup {
  const renderSizeCells = (pageSizes: Sizes) =>
    columns.map((entry) => numberCell(formatKilobytes(pageSizes[entry])));
  const rows = pages.map((entry) =>
    row(
      rowHead(element("code", {}, `/${entry.page}`)),
      renderSizeCells(entry),
      numberCell(String(entry.requests)),
    ),
  );
  const budgetRow = row(rowHead(labels.budget), renderSizeCells(budget), numberCell(""));
  const partRows = parts.map(({ part, bytes, bytesMax }) =>
    row(rowHead(labels.partNames[part]), [bytes, bytesMax].map(formatKilobytes).map(numberCell)),
  );
  const titles = [labels.page, ...columns.map((entry) => labels[entry]), labels.requests];
  return [
    renderWeightTable(labels.caption, titles, [rows, budgetRow]),
    renderWeightTable(labels.onDemandTitle, [labels.component, "kB", labels.budget], partRows),
  ];
}

function renderWeightTable(
  caption: string,
  [first, ...titles]: readonly string[],
  rows: Markup,
): Markup {
  const head = [columnHead(first), titles.map(numberHead)];
  return scrollable(caption, table({ class: "weights", caption, head, rows }));
}

/** Formats bytes as kilobytes with one decimal, in any locale. */
function formatKilobytes(bytes: number): string {
  return (bytes / 1000).toFixed(1);
}
