import type { UnavailableMeasurement } from "@receipts/formats/site/benchmark.ts";
import { isCountUnit } from "@receipts/formats/site/benchmark-format.ts";
import { type Language, localize } from "@receipts/formats/site/languages.ts";
import {
  createVerdictBadge,
  element,
  type Markup,
  type MarkupElement,
} from "@receipts/markup/markup.ts";
import { scrollable } from "@receipts/markup/table.ts";
import type { BenchmarkRow } from "../data/benchmark-page.ts";
import { type BenchmarkMessages, translateUnit } from "../i18n/en/benchmark.ts";
import { formatVerdict } from "./benchmark-ratio.ts";
import { renderInlineCode } from "./inline-code.ts";

/**
 * A model file that was the input of a reference measurement. `figures` lists the ids of the benchmark results that
 * used it.
 */
type ReferenceModel = {
  readonly name: string;
  readonly href: string;
  readonly figures: readonly string[];
};

type RenderContext = {
  readonly language: Language;
  readonly messages: BenchmarkMessages;
  readonly models?: readonly ReferenceModel[];
};

/** Renders a row for each figure (one benchmark result), with its measurement and its reference measurement. */
export function renderBenchmarkTable(
  title: string,
  figures: readonly BenchmarkRow[],
  context: RenderContext,
): MarkupElement {
  const { columns } = context.messages;
  const numberHeader = (name: string) =>
    element("th", { scope: "col", role: "columnheader", class: "number" }, name);
  const head = [
    element("th", { scope: "col", role: "columnheader" }, columns.figure),
    [columns.measured, columns.reference, columns.ratio].map(numberHeader),
  ];
  const body = figures.map((figure) => renderRow(figure, context));
  const table = element(
    "table",
    { class: "benchmark", role: "table" },
    element("caption", { class: "visually-hidden" }, title),
    element("thead", { role: "rowgroup" }, element("tr", { role: "row" }, head)),
    element("tbody", { role: "rowgroup" }, body),
  );
  return element("div", { class: "wide" }, scrollable(title, [table]));
}

export function getFigureAnchor(id: string): string {
  return id.replaceAll("/", "-");
}

function renderRow(
  figure: BenchmarkRow,
  { language, messages, models = [] }: RenderContext,
): Markup {
  const { id, title, reference, outcome } = figure;
  const unit = translateUnit(figure.unit, language);
  const measurement = outcome.status === "measured" ? outcome : undefined;
  const links = models
    .filter(({ figures }) => figures.includes(id))
    .map(({ name, href }) => [" · ", element("a", { href }, name)]);
  const rounds =
    measurement && element("span", { class: "range" }, messages.rounds(measurement.rounds));
  const ratio = measurement && formatVerdict({ ...figure, outcome: measurement }, messages);
  // On a phone each cell shows its column's name, and the header row is exposed only to screen readers.
  const { columns } = messages;
  const cell = (column: string, ...content: readonly Markup[]) =>
    element("td", { role: "cell", class: "number", "data-column": column }, ...content);
  return element(
    "tr",
    { id: getFigureAnchor(id), role: "row" },
    element(
      "th",
      { scope: "row", role: "rowheader" },
      renderInlineCode(localize(title, language)),
      " ",
      element(
        "a",
        { class: "permalink", href: `#${getFigureAnchor(id)}`, "aria-label": messages.linkTo(id) },
        "#",
      ),
      element(
        "span",
        { class: "beside" },
        messages.baselinePrefix,
        renderInlineCode(localize(reference, language)),
        links,
      ),
    ),
    cell(
      columns.measured,
      outcome.status === "measured" ? `${outcome.ours} ${unit}` : renderAbsence(outcome, messages),
      rounds,
    ),
    cell(columns.reference, measurement && `${measurement.theirs} ${unit}`),
    cell(columns.ratio, isCountUnit(figure.unit) ? undefined : ratio),
  );
}

function renderAbsence(
  { why, detail }: UnavailableMeasurement,
  messages: BenchmarkMessages,
): Markup {
  const reason = `${messages.absenceReasons[why]}${detail === null ? "" : ` (${detail})`}`;
  return [
    createVerdictBadge("unavailable", messages.unavailable),
    element("span", { class: "beside" }, reason),
  ];
}
