import type { BenchmarkFigure, BenchmarkMeasured } from "@receipts/formats/site/benchmark.ts";
import { amountIn, ratioText, targetText } from "@receipts/formats/site/benchmark-texts.ts";
import { type BenchmarkWords, unitName } from "../i18n/benchmark-words.ts";
import type { Language } from "../i18n/language.ts";
import { element, type Markup, type MarkupElement, mark } from "../markup/markup.ts";
import { codeInText } from "./code-in-text.ts";
import { scrollable } from "./table.ts";

/** A file that the reference of some figures ran on. */
type Model = { readonly name: string; readonly href: string; readonly figures: readonly string[] };

type Reader = {
  readonly language: Language;
  readonly words: BenchmarkWords;
  readonly models?: readonly Model[];
};

/** Sizes that only have a budget. Their baseline, the whole site, says nothing about them. */
const withoutBaseline: ReadonlySet<string> = new Set([
  "site/weight-reading",
  "site/weight-scripts",
]);

/** Renders a row for each figure, with its measurement, reference and target. */
export function benchmarkTable(
  title: string,
  figures: readonly BenchmarkFigure[],
  reader: Reader,
): MarkupElement {
  const { columns } = reader.words;
  const number = (name: string) =>
    element("th", { scope: "col", role: "columnheader", class: "number" }, name);
  const head = [
    element("th", { scope: "col", role: "columnheader" }, columns.figure),
    [columns.measured, columns.reference, columns.ratio].map(number),
    element("th", { scope: "col", role: "columnheader" }, columns.target),
  ];
  const body = figures.map((figure) => row(figure, reader));
  const table = element(
    "table",
    { class: "benchmark", role: "table" },
    element("caption", { class: "visually-hidden" }, title),
    element("thead", { role: "rowgroup" }, element("tr", { role: "row" }, head)),
    element("tbody", { role: "rowgroup" }, body),
  );
  return element("div", { class: "wide" }, scrollable(title, [table]));
}

function figureAnchor(id: string): string {
  return id.replaceAll("/", "-");
}

function row(figure: BenchmarkFigure, { language, words, models = [] }: Reader): Markup {
  const { id, title, better, reference, target, outcome } = figure;
  const unit = unitName(figure.unit, language);
  const measured = outcome.status === "measured" ? outcome : undefined;
  const hasBaseline = !withoutBaseline.has(id);
  const compared = hasBaseline ? measured : undefined;
  const links = models
    .filter(({ figures }) => figures.includes(id))
    .map(({ name, href }) => [" · ", element("a", { href }, name)]);
  const rounds = measured && element("span", { class: "range" }, words.rounds(measured.rounds));
  // On a phone each cell shows its column's name, and only screen readers get the table's head.
  const { columns } = words;
  const cell = (column: string, ...content: readonly Markup[]) =>
    element("td", { role: "cell", class: "number", "data-column": column }, ...content);
  return element(
    "tr",
    { id: figureAnchor(id), role: "row" },
    element(
      "th",
      { scope: "row", role: "rowheader" },
      codeInText(title[language]),
      " ",
      element(
        "a",
        { class: "permalink", href: `#${figureAnchor(id)}`, "aria-label": words.linkTo(id) },
        "#",
      ),
      hasBaseline
        ? element("span", { class: "beside" }, words.beside, codeInText(reference[language]), links)
        : undefined,
    ),
    cell(columns.measured, measured && amountIn(unit, measured.value.median), rounds),
    cell(columns.reference, compared && amountIn(unit, compared.reference.median)),
    cell(columns.ratio, compared && ratioWithRange(compared, words)),
    element(
      "td",
      { role: "cell", "data-column": columns.target },
      target === null ? undefined : `${targetText(target, { better, unit })} `,
      verdict(outcome, words),
    ),
  );
}

function ratioWithRange({ ratio, rounds }: BenchmarkMeasured, words: BenchmarkWords): Markup {
  const { low, median, high } = ratio;
  if (rounds === 1) return ratioText(median);
  const range = words.range(ratioText(low), ratioText(high));
  return [ratioText(median), element("span", { class: "range" }, range)];
}

function verdict(outcome: BenchmarkFigure["outcome"], words: BenchmarkWords): Markup {
  if (outcome.status === "unavailable") {
    const { why, detail } = outcome;
    return [
      mark("unavailable", words.unavailable),
      `: ${words.reasons[why]}${detail === null ? "" : ` (${detail})`}`,
    ];
  }
  if (outcome.met === null) return undefined;
  return outcome.met ? mark("good", words.met) : mark("bad", words.missed);
}
