import { loadFigure } from "@receipts/astro/context/figure.ts";
import { getLanguageContext } from "@receipts/astro/context/page.ts";
import { getOutputSchema } from "@receipts/astro/context/project.ts";
import { defaultLanguage } from "@receipts/formats/site/languages.ts";
import type { Attributes } from "../markup/markup.ts";
import { getRun } from "./runs.ts";

/**
 * Creates a function that returns the audit's mark for an amount in one of a run's ledger documents, shown as `text`
 * with or without its sign. No format turns minor units into decimals, so an amount with decimals gets no mark.
 */
export function createAmountMarker(
  id: string,
  schema: "evenly.book" | "evenly.rebuild",
  where: string | undefined,
) {
  const { run } = getRun(id, where);
  const product = run.products.find((it) =>
    getOutputSchema(run, it)?.startsWith(`${schema}/`),
  )?.name;
  const context = getLanguageContext(defaultLanguage);
  return (at: string, text: string): Attributes =>
    ([undefined, { signDisplay: "never" }] as const)
      .map((format) => loadFigure(id, { product, at, format }, context, where))
      .find((figure) => figure.text === text)?.attributes ?? {};
}
