import type { Run } from "@receipts/formats/engine/manifest.ts";
import type { Language } from "@receipts/formats/site/languages.ts";
import { getOutputAnchor, runLink } from "../i18n/links.ts";
import { element } from "../markup/markup.ts";
import type { FigureRenderer } from "../views/admission-figures.ts";
import { failBuild } from "./fail-build.ts";
import { type FigureKind, formatFigure, selectFigureFile } from "./figure.ts";
import { readArtifactBytes } from "./outputs.ts";

/** A value from a run's output, formatted for display in the text, with a link to its location on the run's page. */
export type FigureView = {
  readonly text: string;
  readonly link: string;
  readonly title: string;
  /** The name of the output that has the value. */
  readonly file: string;
};

type FigureRequest = {
  /** A JSON pointer into the output. */
  readonly at: string;
  readonly kind?: FigureKind | undefined;
  /** The name of the output file. */
  readonly product?: string | undefined;
};

type FormattedFigures = Map<string, ReturnType<typeof formatFigure>>;

/** The figures of each output, by kind and pointer. Titles contain figures, and most pages list titles. */
const formattedFigures = new WeakMap<Buffer, FormattedFigures>();

/**
 * Reads and formats one value from a run's output. Fails the build if the pointer matches nothing, or matches a value
 * of the wrong type. `where` is the location in the page that the error message reports.
 */
export function loadFigure(
  run: Run,
  { at, kind = "number", product: name }: FigureRequest,
  {
    language,
    where: location,
  }: { readonly language: Language; readonly where: string | undefined },
): FigureView {
  const fail = (error: string) =>
    failBuild(location, `<Figure run="${run.id}" at="${at}">: ${error}`);
  const selected = selectFigureFile(run, name);
  const file = selected.ok ? selected.value : fail(selected.error);
  const bytes = readArtifactBytes(run, file, location);
  const figures: FormattedFigures = formattedFigures.get(bytes) ?? new Map();
  const key = `${kind} ${at}`;
  const figure = figures.get(key) ?? formatFigure({ name: file, bytes }, at, kind);
  formattedFigures.set(bytes, figures.set(key, figure));
  return {
    text: figure.ok ? figure.value : fail(figure.error),
    // Only a JSON output has an anchor for each value.
    link: runLink(
      language,
      run.id,
      file.endsWith(".json") ? `${file}${at}` : getOutputAnchor(file),
    ),
    title: `${run.id} · ${file} · ${at}`,
    file,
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
