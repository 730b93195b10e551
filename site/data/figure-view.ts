import type { FigureRenderer } from "@receipts/astro/views/admission/rounds.ts";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import type { Language } from "@receipts/formats/site/languages.ts";
import { element } from "@receipts/markup/markup.ts";
import {
  type FigureRequest,
  type FigureView,
  loadFigureView,
} from "receipts/presentation/figure-view.ts";
import { runLink } from "../i18n/links.ts";
import { project } from "./runs.ts";

/** Reads and formats one value as `<Figure>` does. Fails the build if it is missing or of the wrong kind. */
export function loadFigure(
  id: string,
  request: FigureRequest,
  language: Language,
  where: string | undefined,
): FigureView {
  const getRunUrl = (run: string, anchor: string) => runLink(language, run, anchor || undefined);
  return loadFigureView(
    id,
    request,
    { project, language, defaultKind: "number", getRunUrl },
    where,
  );
}

/** Creates a function that renders a figure of the run's only output in a view, which cannot contain a component. */
export function createFigureRenderer(
  run: Run,
  { language, where }: { readonly language: Language; readonly where: string | undefined },
): FigureRenderer {
  return (at, kind) => {
    const { text, link, title, attributes } = loadFigure(run.id, { at, kind }, language, where);
    return element("a", { class: "receipts-figure", href: link, title, ...attributes }, text);
  };
}
