import type { Run } from "@receipts/formats/engine/manifest.ts";
import { parseWrittenJson } from "@receipts/formats/json/written-json.ts";
import type { Language } from "../i18n/language.ts";
import { runLink } from "../i18n/links.ts";
import { element } from "../markup/markup.ts";
import type { ShowFigure } from "../views/figures.ts";
import { fault } from "./fault.ts";
import { type FigureKind, figureText } from "./figure.ts";
import { artifactText, jsonProductOf } from "./products.ts";
import { remembered } from "./remembered.ts";

const written = remembered((text) => parseWrittenJson(text));

/** A value of a run's product in words, and the place on the run's page that it was read from. */
export type ShownFigure = { readonly text: string; readonly link: string; readonly title: string };

type Asked = {
  readonly at: string;
  readonly kind?: FigureKind | undefined;
  readonly product?: string | undefined;
};

/** Reads one value. Stops the build when the pointer leads nowhere or to another type. */
export function shownFigure(
  run: Run,
  { at, kind = "number", product: name }: Asked,
  { language, where }: { readonly language: Language; readonly where: string | undefined },
): ShownFigure {
  const { product, document } = jsonProductOf(run, name, where);
  const figure = figureText(document, at, kind, () =>
    written(artifactText(run, product.name, where)),
  );
  if (!figure.ok) {
    return fault(
      where,
      `<Figure run="${run.id}" at="${at}">: ${figure.problem} in ${product.name}`,
    );
  }
  return {
    text: figure.text,
    link: runLink(language, run.id, `${product.name}${at}`),
    title: `${run.id} · ${product.name} · ${at}`,
  };
}

/** Returns a function that renders a value of the run's only product as a link to its origin. */
export function figuresOf(
  run: Run,
  place: { readonly language: Language; readonly where: string | undefined },
): ShowFigure {
  return (at, kind) => {
    const { text, link, title } = shownFigure(run, { at, kind }, place);
    return element("a", { class: "figure", href: link, title }, text);
  };
}
