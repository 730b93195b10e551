import { accessibilityWords } from "../i18n/accessibility-words.ts";
import { element, type Markup } from "../markup/markup.ts";
import {
  columnHead,
  numberCell,
  numberHead,
  row,
  rowHead,
  scrollable,
  table,
} from "../views/table.ts";
import { defineWidget, pageLanguage } from "./widget/define.ts";
import { fill } from "./widget/elements.ts";
import { fetchText } from "./widget/load.ts";

// The weights are measured on the built pages, so this page has to fetch them.

const words = accessibilityWords[pageLanguage];
const labels = words.weightTable;
const columns = ["reading", "scripts", "fonts"] as const;

type Sizes = Readonly<Record<(typeof columns)[number], number>>;
type Weights = {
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
    .then((text) => fill(host, tables(JSON.parse(text))))
    .catch(() => fill(host, words.weightAbsent));
});

function tables({ budget, pages, parts }: Weights): Markup {
  const sizes = (of: Sizes) => columns.map((it) => numberCell(kilobytes(of[it])));
  const rows = pages.map((it) =>
    row(rowHead(element("code", {}, `/${it.page}`)), sizes(it), numberCell(String(it.requests))),
  );
  const limits = row(rowHead(labels.budget), sizes(budget), numberCell(""));
  const loaded = parts.map(({ part, bytes, bytesMax }) =>
    row(rowHead(labels.partNames[part]), [bytes, bytesMax].map(kilobytes).map(numberCell)),
  );
  const titles = [labels.page, ...columns.map((it) => labels[it]), labels.requests];
  return [
    weightTable(labels.caption, titles, [rows, limits]),
    weightTable(labels.parts, [labels.part, "kB", labels.budget], loaded),
  ];
}

function weightTable(caption: string, [first, ...titles]: readonly string[], rows: Markup): Markup {
  const head = [columnHead(first), titles.map(numberHead)];
  return scrollable(caption, table({ class: "weights", caption, head, rows }));
}

/** Formats bytes as kilobytes with one decimal, in any locale. */
function kilobytes(bytes: number): string {
  return (bytes / 1000).toFixed(1);
}
