import { escapePointerToken, getAtPointer } from "@receipts/formats/json/json-pointer.ts";
import { formatDecimal } from "@receipts/formats/ledger/minor.ts";
import { failBuild } from "receipts/presentation/fail-build.ts";
import { formatLiteral } from "receipts/presentation/format-literal.ts";
import { memoizeByBytes } from "receipts/presentation/memoize.ts";
import type { LoadedFile } from "receipts/presentation/results.ts";
import { isReadAsCsv } from "receipts/results/csv.ts";
import type { NumberFormat } from "receipts/results/figure-format.ts";
import { getValueText, readJsonAt } from "receipts/results/json-records.ts";
import type { TableSelection } from "receipts/results/result-table.ts";
import { UnreadableResultError } from "receipts/results/result-text.ts";
import { countHiddenDecimals } from "./hidden-decimals.ts";

// Scaling automatically would turn "2550 cents" into "25.50 cents", so the author must state the scale.

type File = Pick<LoadedFile, "name" | "bytes">;
type Column = { readonly key: string; readonly format: NumberFormat | undefined };
type Amount = { readonly stored: string; readonly decimals: number; readonly isInput: boolean };

const keepAdvice = "To show the stored integer, set scale: 0 and useGrouping: false";

/** Spares other files a second parse. */
const namesOurFormat = memoizeByBytes((bytes) =>
  /"(?:yichus|evenly)\.[a-z-]+\/\d+"/.test(new TextDecoder().decode(bytes)),
);

/** Fails the build if a figure would show an amount without its decimals. */
export function checkFigureScale(
  file: File,
  pointer: string,
  format: NumberFormat | undefined,
  usage: string | undefined,
): void {
  if (format?.scale !== undefined) return;
  const [amount] = listAmounts(readDocument(file), [pointer]);
  if (amount !== undefined)
    failBuild(
      usage,
      `${file.name} stores ${describeAmount(amount)}. ${formatAdvice(amount, withScale(format, amount))}`,
    );
}

/** Fails the build if a column of a table or a chart would show amounts without their decimals. */
export function checkColumnScales(
  file: File,
  { pointer = "", csv, baseline }: TableSelection & { readonly baseline?: number | undefined },
  columns: readonly Column[],
  usage: string | undefined,
): void {
  const document = isReadAsCsv(file.name, csv) ? undefined : readDocument(file);
  if (document === undefined) return;
  const table = getAtPointer(document, pointer);
  const rows = Object.keys(Object(table)).map((row) => `${pointer}/${escapePointerToken(row)}`);
  // An object of values has the columns `name` and `value`.
  const listCells = (key: string) => {
    if (!Array.isArray(table)) return key === "value" ? rows : [];
    return rows.map((row) => row + (key.startsWith("/") ? key : `/${escapePointerToken(key)}`));
  };
  const formats = new Map<string, NumberFormat>();
  let found: { readonly key: string; readonly amount: Amount } | undefined;
  for (const { key, format } of columns) {
    const amounts = format?.scale === undefined ? listAmounts(document, listCells(key)) : [];
    const [first] = amounts;
    if (format !== undefined) formats.set(key, format);
    if (first === undefined) continue;
    const all = listCells(key).filter((cell) =>
      /\d/.test(getValueText(getAtPointer(document, cell))),
    );
    if (all.some((cell) => countHiddenDecimals(document, cell) !== first.decimals))
      failBuild(
        usage,
        `the column ${key} stores ${describeAmount(first)}, but its rows have different decimals, so no one scale fits. Show the values with <Figure>, or convert them in another run. ${keepAdvice}`,
      );
    formats.set(key, withScale(format, first));
    found ??= { key, amount: first };
  }
  if (found === undefined) return;
  const advice = formatAdvice(found.amount, Object.fromEntries(formats));
  const baselineAdvice =
    baseline === undefined
      ? ""
      : `. baseline={${baseline}} is not scaled, so write it in the unit that the chart shows`;
  failBuild(
    usage,
    `the column ${found.key} stores ${describeAmount(found.amount)}. ${advice}${baselineAdvice}`,
  );
}

function readDocument({ name, bytes }: File): unknown {
  try {
    return namesOurFormat(bytes) ? readJsonAt(name, bytes, "") : undefined;
  } catch (error) {
    if (error instanceof UnreadableResultError) return undefined;
    throw error;
  }
}

function listAmounts(document: unknown, pointers: readonly string[]): readonly Amount[] {
  return pointers.flatMap((pointer) => {
    const decimals = countHiddenDecimals(document, pointer);
    if (decimals === 0) return [];
    const stored = getValueText(getAtPointer(document, pointer));
    return { stored, decimals, isInput: /\/operations\/\d+\/input(?:\/|$)/.test(pointer) };
  });
}

function describeAmount({ stored, decimals }: Amount): string {
  return `the amount ${formatDecimal(BigInt(stored), BigInt(decimals))} as ${stored}`;
}

function formatAdvice({ isInput }: Amount, format: object): string {
  // A result does not say which input fields are amounts.
  const verb = isInput ? "If that input is an amount, set" : "Set";
  return `${verb} format={${formatLiteral(format)}}. ${keepAdvice}`;
}

function withScale(format: NumberFormat | undefined, { decimals }: Amount): NumberFormat {
  const isRounded = Object.keys(format ?? {}).some((name) =>
    /(?:Fraction|Significant)Digits$/.test(name),
  );
  return { ...format, scale: -decimals, ...(!isRounded && { minimumFractionDigits: decimals }) };
}
