import { type MarkAttributes, markFigure } from "../results/marks.ts";
import { getValueAnchor } from "./anchor.ts";
import { failBuild } from "./fail-build.ts";
import { type FigureSelector, findFigure } from "./figure.ts";
import { type FigureKind, getKindFormat } from "./figure-kind.ts";
import { memoizeByBytes } from "./memoize.ts";
import type { ProjectReader } from "./project-reader.ts";
import { type LoadedFile, selectFigureOutput } from "./results.ts";

export type FigureRequest = FigureSelector & {
  /** The name of the output file. Required if the run writes more than one file that could contain the value. */
  readonly product?: string | undefined;
  readonly kind?: FigureKind | undefined;
  /** `Intl.NumberFormat` options for a number. The `title` attribute has the exact value. */
  readonly format?: Intl.NumberFormatOptions | undefined;
};

/** A value from a run's output, formatted for a page. */
export type FigureView = {
  readonly text: string;
  /** The mark that lets an audit check the figure. Its element must contain only `text`. */
  readonly attributes: MarkAttributes;
  /** The URL of the value on the run's page. */
  readonly link: string;
  readonly title: string;
  readonly file: LoadedFile;
  readonly pointer: string;
};

/** The project and the page that a figure belongs to. */
type FigureContext = {
  readonly project: ProjectReader;
  readonly language: string;
  /** The kind of a figure that names none. */
  readonly defaultKind: FigureKind;
  readonly getRunUrl: (id: string, anchor: string) => string;
};

/** The figures found in each output, because many pages can show the same one. */
const getLookups = memoizeByBytes(() => new Map<string, ReturnType<typeof findFigure>>());

/** Reads and formats one value. Fails the build if it is missing or of the wrong kind. */
export function loadFigureView(
  id: string,
  request: FigureRequest,
  { project, language, defaultKind, getRunUrl }: FigureContext,
  usage: string | undefined,
): FigureView {
  const file = selectFigureOutput(
    project.readBytes,
    project.getRunById(id, usage).run,
    request,
    usage,
  );
  const kind = request.kind === "count" ? "count" : "value";
  const key = JSON.stringify([kind, request.at, request.row, request.column]);
  const lookup = getLookups(file.bytes).get(key) ?? findFigure(file, request, kind);
  getLookups(file.bytes).set(key, lookup);
  if (!lookup.ok) return failBuild(usage, lookup.error);
  const { pointer, value } = lookup.value;
  const kindFormat = getKindFormat(lookup.value, request.kind, defaultKind, language);
  if (!kindFormat.ok) return failBuild(usage, kindFormat.error);
  const format = request.format ?? kindFormat.value;
  return {
    ...markFigure({ run: id, output: file.name, pointer, kind, value, language, format }),
    link: getRunUrl(id, getValueAnchor(file, pointer)),
    title: `${id} · ${file.name}${pointer}${kind === "count" ? "" : ` · ${value}`}`,
    file,
    pointer,
  };
}
