import { failure, type Result, success } from "@receipts/formats/result.ts";
import { type FigureFormat, isNumeric } from "../results/figure-format.ts";
import type { ResolvedFigure } from "./figure.ts";

/**
 * What a `<Figure>` shows. A `value` or `word` is any single value, as it is written. A `number` must be numeric, and
 * its digits are grouped. A `count` is the length of a list or table.
 */
export type FigureKind = "value" | "word" | "number" | "count";

/** Matches the last word of a key or column whose numbers are labels and not quantities, such as `id` or `startYear`. */
const labelKeyPattern = /(?:^|[^a-z])(?:[px]?ids?|year|seed|port|line|version|code|sqlstate)$/;

/** Returns the format that a figure's kind implies. A count is formatted like the site's default kind. */
export function getKindFormat(
  { pointer, value }: ResolvedFigure,
  kind: FigureKind | undefined,
  defaultKind: FigureKind,
  language: string,
): Result<FigureFormat | undefined, string> {
  const grouped = getGroupedFormat(String(value), language);
  if (kind === "count") return success(defaultKind === "number" ? grouped : undefined);
  if ((kind ?? defaultKind) !== "number") return success(undefined);
  if (isNumeric(value)) return success(isLabel(pointer) ? undefined : grouped);
  return failure(
    `${pointer} is ${JSON.stringify(value)}, not a number. To show it, pass kind="word". For a number with separators in a CSV file, set decimalMark`,
  );
}

/** Returns a format that keeps every digit, and has the separators of the language: a German reader takes `4,201` for a fraction. */
function getGroupedFormat(text: string, language: string): FigureFormat | undefined {
  if ((1234567.5).toLocaleString(language) === "1,234,567.5") return "grouped";
  const match = /^-?(?:0|[1-9]\d*)(?:\.(\d{1,20}))?$/.exec(text);
  const digits = match?.[1]?.length ?? 0;
  return match ? { minimumFractionDigits: digits, maximumFractionDigits: digits } : undefined;
}

function isLabel(pointer: string): boolean {
  const key = pointer.split("/").findLast((segment) => !/^\d*$/.test(segment)) ?? "";
  return labelKeyPattern.test(key.replace(/(?<=[a-z])(?=[A-Z])/g, "_").toLowerCase());
}
