import type { Run } from "@receipts/formats/engine/manifest.ts";
import { parseCsv } from "../results/csv.ts";
import { isReadAsJson } from "../results/result-value.ts";
import {
  type FigureKind,
  type FigureSelector,
  findFigureOnce,
  type ResolvedFigure,
} from "./figure.ts";
import { isText } from "./media.ts";
import { type ProjectReader, smallFileBytesMax } from "./project-reader.ts";

type ShownFigure = ResolvedFigure & { readonly output: string; readonly kind: FigureKind };

/**
 * Returns a warning if a figure that names no file would have another value in another output. For example, a script
 * prints its summary, and later also writes `samples.csv`, which then becomes the default.
 */
export function describeOtherValue(
  project: ProjectReader,
  run: Run,
  shown: ShownFigure,
  selector: FigureSelector,
): string | undefined {
  for (const name of listOtherOutputs(run, shown.output, selector)) {
    const path = `artifacts/${run.id}/${name}`;
    const bytes = project.getWithheldOutputs().includes(path) ? undefined : project.readBytes(path);
    if (bytes === undefined) continue;
    const other = findFigureOnce({ name, bytes }, selector, shown.kind);
    if (!other.ok || isProgressText(name, bytes, other.value, shown)) continue;
    const [value, otherValue] = [shown, other.value].map((each) => String(each.value).trim());
    if (value !== otherValue)
      return `the page shows "${value}" from ${shown.output}, but ${name} has "${otherValue}". Set file="${shown.output}" or file="${name}"`;
  }
  return undefined;
}

function listOtherOutputs(
  { products }: Run,
  output: string,
  { at = "" }: FigureSelector,
): readonly string[] {
  // Large files would displace each other from the cache, and be parsed again for every figure.
  const files = products
    .filter(({ mediaType, bytes = 0 }) => isText(mediaType) && bytes <= smallFileBytesMax)
    .map(({ name }) => name);
  // Only JSON has a pointer such as `/total`, so tables need not be parsed for it.
  const needsJson = /^\/\D/.test(at);
  return ["stdout.txt", ...files].filter(
    (name) => name !== output && (!needsJson || isReadAsJson(name, at)),
  );
}

/** Recognizes a printed line such as "saved", which is neither a table to count nor an alternative to a number. */
function isProgressText(
  name: string,
  bytes: Uint8Array,
  other: ResolvedFigure,
  shown: ShownFigure,
): boolean {
  if (name !== "stdout.txt" || isReadAsJson(name, other.pointer)) return false;
  if (other.csv !== undefined) return (parseCsv(name, bytes, other.csv)[0]?.length ?? 0) <= 1;
  const hasDigit = ({ value }: ResolvedFigure) => /\d/.test(String(value));
  return other.value === "" || (hasDigit(shown) && !hasDigit(other));
}
