import { findFigure } from "@receipts/astro/reading/figure.ts";
import { getFigureMediaFilter } from "@receipts/astro/reading/media.ts";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { failure, type Result, success } from "@receipts/formats/result.ts";
import { formatFigureValue, isNumeric } from "receipts/results/figure-format.ts";
import { formatThousands } from "../views/yen.ts";

/**
 * The type of a figure, which is a value that a page quotes from a run's output. A `number` must be numeric, a `count`
 * is the length of a list or table, and a `word` is any single value, shown as it is written.
 */
export type FigureKind = "number" | "count" | "word";

/** Matches the last word of a key or column whose numbers are labels and not quantities, such as `id` or `startYear`. */
const labelKeyPattern = /(?:^|[^a-z])(?:[px]?ids?|year|seed|port|line|version|code|sqlstate)$/;

/**
 * Formats the value at `pointer` of an output. The digits of a quantity are grouped, as in the site's tables. Those of
 * a `word`, an id, a year or another label are not.
 */
export function formatFigure(
  file: { readonly name: string; readonly bytes: Uint8Array },
  pointer: string,
  kind: FigureKind,
): Result<string, string> {
  const figure = findFigure(file, { at: pointer }, kind === "count" ? "count" : "value");
  if (!figure.ok) return figure;
  const { value } = figure.value;
  const text = formatFigureValue(value, "en");
  if (kind === "word" || (kind === "number" && isNumeric(value) && isLabel(pointer)))
    return success(text);
  // Only the integer part is grouped, and not if it has a leading zero, as a postal code can.
  if (isNumeric(value))
    return success(text.replace(/(?<=^\D?)[1-9]\d*/, (digits) => formatThousands(BigInt(digits))));
  return failure(
    `${pointer} in ${file.name} is ${JSON.stringify(value)}, not a number. To show it, pass kind="word"`,
  );
}

function isLabel(pointer: string): boolean {
  const key = pointer.split("/").findLast((segment) => !/^\d*$/.test(segment)) ?? "";
  return labelKeyPattern.test(key.replace(/(?<=[a-z])(?=[A-Z])/g, "_").toLowerCase());
}

/**
 * Returns the file that a figure reads: the named one, or else the run's only JSON output, its only text output or its
 * standard output.
 */
export function selectFigureFile(
  { products }: Pick<Run, "products">,
  name: string | undefined,
): Result<string, string> {
  const names = [...products.map((output) => output.name), "stdout.txt"];
  if (name !== undefined) {
    if (names.includes(name)) return success(name);
    return failure(`the run has no output ${name}. Its outputs: ${names.join(", ")}`);
  }
  const accepts = getFigureMediaFilter(products, false);
  const candidates = products.filter(({ mediaType }) => accepts(mediaType)).map((it) => it.name);
  if (candidates.length <= 1) return success(candidates[0] ?? "stdout.txt");
  return failure(
    `the run has several outputs. Set product="…" to one of: ${candidates.join(", ")}`,
  );
}
