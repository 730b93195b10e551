import { failBuild } from "receipts/presentation/fail-build.ts";
import { formatLiteral } from "receipts/presentation/format-literal.ts";
import type { LoadedFile } from "receipts/presentation/results.ts";
import { isReadAsCsv } from "receipts/results/csv.ts";
import type { NumberFormat } from "receipts/results/figure-format.ts";
import {
  type Amount,
  describeScaleProblem,
  findScaleProblem,
  listColumnPointers,
  type ScaleProblem,
} from "receipts/results/hidden-decimals.ts";
import { readOwnDocument } from "receipts/results/own-documents.ts";
import type { TableSelection } from "receipts/results/result-table.ts";

type File = Pick<LoadedFile, "name" | "bytes">;
type Column = { readonly key: string; readonly format: NumberFormat | undefined };

const keepAdvice = "To show the stored integer, set scale: 0 and useGrouping: false";

/** Fails the build if a figure would show an amount without its decimals, or with others. */
export function checkFigureScale(
  { name, bytes }: File,
  pointer: string,
  format: NumberFormat | undefined,
  usage: string | undefined,
): void {
  const problem = findScaleProblem(readOwnDocument(name, bytes), [pointer], format?.scale);
  if (problem === undefined) return;
  const advice = formatAdvice(problem, withScale(format, problem.amount));
  failBuild(usage, `${name} stores ${describeScaleProblem(problem, format?.scale)}. ${advice}`);
}

/** Does the same for the columns of a table or a chart. */
export function checkColumnScales(
  { name, bytes }: File,
  { pointer = "", csv, baseline }: TableSelection & { readonly baseline?: number | undefined },
  columns: readonly Column[],
  usage: string | undefined,
): void {
  const document = isReadAsCsv(name, csv) ? undefined : readOwnDocument(name, bytes);
  if (document === undefined) return;
  const formats = new Map<string, NumberFormat>();
  let first: { readonly problem: ScaleProblem; readonly text: string } | undefined;
  for (const { key, format } of columns) {
    if (format !== undefined) formats.set(key, format);
    const cells = listColumnPointers(document, pointer, key);
    const problem = findScaleProblem(document, cells, format?.scale);
    if (problem === undefined) continue;
    const text = `the column ${key} stores ${describeScaleProblem(problem, format?.scale)}`;
    if (problem.kind === "mixed")
      failBuild(
        usage,
        `${text}. Show the values with <Figure>, or convert them in another run. ${keepAdvice}`,
      );
    formats.set(key, withScale(format, problem.amount));
    first ??= { problem, text };
  }
  if (first === undefined) return;
  const advice = formatAdvice(first.problem, Object.fromEntries(formats));
  const baselineAdvice =
    baseline === undefined
      ? ""
      : `. baseline={${baseline}} is not scaled, so write it in the unit that the chart shows`;
  failBuild(usage, `${first.text}. ${advice}${baselineAdvice}`);
}

function formatAdvice({ kind, amount }: ScaleProblem, format: object): string {
  const verb = amount.isDoubtful ? "If that input is an amount, set" : "Set";
  const shorten =
    kind === "contradicted" ? 'For thousands or millions, add notation: "compact". ' : "";
  return `${verb} format={${formatLiteral(format)}}. ${shorten}${keepAdvice}`;
}

/** Returns a format that shows a stored integer as an amount with these decimals. */
export function withScale(
  format: NumberFormat | undefined,
  { decimals }: Pick<Amount, "decimals">,
): NumberFormat {
  const isRounded = Object.keys(format ?? {}).some((name) =>
    /(?:Fraction|Significant)Digits$/.test(name),
  );
  return { ...format, scale: 0 - decimals, ...(!isRounded && { minimumFractionDigits: decimals }) };
}
