import type { BenchmarkCurve } from "@receipts/formats/site/benchmark.ts";
import { amountIn, amountText } from "@receipts/formats/site/benchmark-texts.ts";
import { type BenchmarkWords, unitName } from "../i18n/benchmark-words.ts";
import type { Language } from "../i18n/language.ts";
import { element, type MarkupElement } from "../markup/markup.ts";
import { narrowGrowth, wideGrowth } from "../pictures/growth.ts";
import { codeInText } from "./code-in-text.ts";
import { growthDrawing } from "./growth-picture.ts";
import { columnHead, numberCell, numberHead, row, rowHead, scrollable, table } from "./table.ts";

type Reader = { readonly language: Language; readonly words: BenchmarkWords };

/** Renders a curve in two sizes, of which the style sheet shows one, and its amounts as a table. */
export function growth(curve: BenchmarkCurve, reader: Reader): MarkupElement {
  const { language, words } = reader;
  const name = `curve-${curve.id.replaceAll("/", "-")}`;
  const drawn = (frame: typeof wideGrowth, size: string) =>
    growthDrawing(curve, { frame, language, words: words.curve, name: `${name}-${size}` });
  return element(
    "figure",
    { class: "wide growth" },
    element("div", { class: "only-wide" }, drawn(wideGrowth, "wide")),
    element("div", { class: "only-narrow" }, drawn(narrowGrowth, "narrow")),
    element("figcaption", {}, codeInText(curve.title[language])),
    element(
      "details",
      { class: "file" },
      element("summary", {}, words.curve.asTable),
      scrollable(curve.title[language].replaceAll("`", ""), growthTable(curve, reader)),
    ),
  );
}

/** Renders a row for each size and a column for each series, with the growth exponents below. */
function growthTable(
  { series, along, unit }: BenchmarkCurve,
  { language, words }: Reader,
): MarkupElement {
  const sizes = [...new Set(series.flatMap(({ points }) => points.map(({ at }) => at)))];
  const rows = sizes
    .toSorted((left, right) => left - right)
    .map((size) => {
      const cells = series.map(({ points }) => {
        const point = points.find(({ at }) => at === size);
        return point && amountIn(unitName(unit, language), point.value.median);
      });
      return row(rowHead(amountText(size)), cells.map(numberCell));
    });
  const powers = series.map(({ exponent }) => exponent.toFixed(2).replace("-", "\u2212"));
  const names = series.map(({ title }) => numberHead(codeInText(title[language])));
  const foot = row(rowHead(words.curve.grows), powers.map(numberCell));
  return table({ head: [columnHead(along[language]), names], rows, foot });
}
