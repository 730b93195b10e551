import { loadFigure } from "@receipts/astro/context/figure.ts";
import { getLanguageContext } from "@receipts/astro/context/page.ts";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import type { Language } from "@receipts/formats/site/languages.ts";
import { element } from "../markup/markup.ts";
import type { FigureRenderer } from "../views/admission-figures.ts";

/** Creates a function that renders a figure of the run's only output in a view, which cannot contain a component. */
export function createFigureRenderer(
  run: Run,
  { language, where }: { readonly language: Language; readonly where: string | undefined },
): FigureRenderer {
  return (at, kind) => {
    const { text, link, title, attributes } = loadFigure(
      run.id,
      { at, kind },
      getLanguageContext(language),
      where,
    );
    return element("a", { class: "receipts-figure", href: link, title, ...attributes }, text);
  };
}
