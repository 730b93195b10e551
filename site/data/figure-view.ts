import type { Run } from "@receipts/formats/engine/manifest.ts";
import { parseJsonForDisplay } from "@receipts/formats/json/display-json.ts";
import type { Language } from "@receipts/formats/site/languages.ts";
import { runLink } from "../i18n/links.ts";
import { element } from "../markup/markup.ts";
import type { FigureRenderer } from "../views/admission-figures.ts";
import { failBuild } from "./fail-build.ts";
import { type FigureKind, formatFigure } from "./figure.ts";
import { memoize } from "./memoize.ts";
import { loadJsonOutput, readArtifactText } from "./outputs.ts";

const parseExactJson = memoize((text) => parseJsonForDisplay(text));

/** The formatted value from a run's output, with a link to its location on the run's page. */
export type FigureView = { readonly text: string; readonly link: string; readonly title: string };

type FigureRequest = {
  readonly at: string;
  readonly kind?: FigureKind | undefined;
  readonly product?: string | undefined;
};

/**
 * Reads the value at the JSON pointer `at` from a run's output (`product`). Fails the build if the pointer matches
 * nothing or a value of another type. `where` is the page location for that error.
 */
export function loadFigure(
  run: Run,
  { at, kind = "number", product: name }: FigureRequest,
  {
    language,
    where: location,
  }: { readonly language: Language; readonly where: string | undefined },
): FigureView {
  const { product, document } = loadJsonOutput(run, name, location);
  const figure = formatFigure(document, at, kind, () =>
    parseExactJson(readArtifactText(run, product.name, location)),
  );
  if (!figure.ok) {
    return failBuild(
      location,
      `<Figure run="${run.id}" at="${at}">: ${figure.error} in ${product.name}`,
    );
  }
  return {
    text: figure.value,
    link: runLink(language, run.id, `${product.name}${at}`),
    title: `${run.id} · ${product.name} · ${at}`,
  };
}

/** Creates a function that renders a value of the run's only output as a link to its origin. */
export function createFigureRenderer(
  run: Run,
  context: { readonly language: Language; readonly where: string | undefined },
): FigureRenderer {
  return (at, kind) => {
    const { text, link, title } = loadFigure(run, { at, kind }, context);
    return element("a", { class: "figure", href: link, title }, text);
  };
}
