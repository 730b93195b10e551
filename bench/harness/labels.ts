import type { BenchmarkCurve, BenchmarkFigure } from "@receipts/formats/site/benchmark.ts";
import { defaultLanguage, type Language, languages } from "@receipts/formats/site/languages.ts";
import { getCurveLabels, getFigureLabels } from "../../site/i18n/benchmark-titles.ts";
import type { BenchmarkDefinition } from "./definition.ts";

type StoredText = BenchmarkFigure["title"];

/** Returns an error message if the catalogue lacks a figure or a curve of these benchmarks. */
export function findMissingLabels(benchmarks: readonly BenchmarkDefinition[]): string | undefined {
  const unlabeled = benchmarks.flatMap(({ figures, curves = [] }) => [
    ...figures.filter(({ id }) => getFigureLabels(id, defaultLanguage) === undefined),
    ...curves.filter(({ id }) => getCurveLabels(id, defaultLanguage) === undefined),
  ]);
  return unlabeled.length === 0 ? undefined : formatMissing(unlabeled.map(({ id }) => id));
}

/** Returns the title of a figure and the label of its baseline, in every language. */
export function labelFigure(
  id: string,
  connections?: number,
): Pick<BenchmarkFigure, "title" | "reference"> {
  return {
    title: collect(id, (language) => getFigureLabels(id, language)?.title),
    reference: collect(id, (language) => getFigureLabels(id, language, connections)?.reference),
  };
}

/** Returns the labels of a curve, of its x axis (`along`) and of its series, in every language. */
export function labelCurve(
  id: string,
): Pick<BenchmarkCurve, "title" | "along"> & { readonly series: readonly StoredText[] } {
  return {
    title: collect(id, (language) => getCurveLabels(id, language)?.title),
    along: collect(id, (language) => getCurveLabels(id, language)?.along),
    series: (getCurveLabels(id, defaultLanguage)?.series ?? []).map((_, index) =>
      collect(id, (language) => getCurveLabels(id, language)?.series[index]),
    ),
  };
}

function collect(id: string, getText: (language: Language) => string | undefined): StoredText {
  const requireText = (language: Language) => {
    const text = getText(language);
    if (text === undefined) throw new Error(formatMissing([id]));
    return text;
  };
  return {
    [defaultLanguage]: requireText(defaultLanguage),
    ...Object.fromEntries(languages.map((language) => [language, requireText(language)])),
  };
}

function formatMissing(ids: readonly string[]): string {
  return `no title for ${ids.join(", ")}. Add the labels to site/i18n/${defaultLanguage}/benchmark-titles.ts and its translations.`;
}
