import { settings } from "virtual:receipts/settings";
import { findSourceLine } from "@receipts/formats/json/source-line.ts";
import { type MarkAttributes, markFigure } from "receipts/results/marks.ts";
import { getValueAnchor } from "../reading/anchor.ts";
import { failBuild } from "../reading/fail-build.ts";
import { type FigureSelector, findFigure } from "../reading/figure.ts";
import { type FigureKind, getKindFormat } from "../reading/figure-kind.ts";
import { memoizeByBytes } from "../reading/memoize.ts";
import { getPreviewText, previewBytesMax } from "../reading/preview.ts";
import { type LoadedFile, selectFigureOutput } from "../reading/results.ts";
import { findSourceRow } from "../reading/table.ts";
import type { PageContext } from "./page.ts";
import { getRunById, readBytes } from "./project.ts";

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

/** The figures found in each output, because many pages can show the same one. */
const getLookups = memoizeByBytes(() => new Map<string, ReturnType<typeof findFigure>>());

/** Reads and formats one value. Fails the build if it is missing or of the wrong kind. */
export function loadFigure(
  id: string,
  request: FigureRequest,
  { language, getRunUrl }: PageContext,
  usage: string | undefined,
): FigureView {
  const file = selectFigureOutput(readBytes, getRunById(id, usage).run, request, usage);
  const kind = request.kind === "count" ? "count" : "value";
  const key = JSON.stringify([kind, request.at, request.row, request.column]);
  const lookup = getLookups(file.bytes).get(key) ?? findFigure(file, request, kind);
  getLookups(file.bytes).set(key, lookup);
  if (!lookup.ok) return failBuild(usage, lookup.error);
  const { pointer, value } = lookup.value;
  const kindFormat = getKindFormat(lookup.value, request.kind, settings.figureKind, language);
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

/** Returns the name of a figure's file, followed by the lines that contain the value unless the file is large. */
export function describeSourceLine({ file, pointer }: FigureView): string {
  if (file.bytes.length > previewBytesMax) return `${file.name}${pointer}`;
  const line = findSourceLine(file.name, getPreviewText(file), pointer);
  const text = line ? `${line.before}${line.value}${line.after}` : findSourceRow(file, pointer);
  return text === undefined ? `${file.name}${pointer}` : `${file.name}\n${text}`;
}
