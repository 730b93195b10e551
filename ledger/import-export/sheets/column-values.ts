import type { ChangingCells, ColumnValue, OpenColumn } from "../import-problem.ts";
import { normalizeLabel } from "../normalize-label.ts";
import type { UnknownColumn } from "../parsed-export.ts";
import { splitAmountCell } from "./sheet-amounts.ts";

/** A column with more values than this has names or references, so the printed command ignores all of it. */
const valuesMax = 5;

/** Matches a share such as `60%`, `1/3` or `50/50`. It has digits, but is neither a balance nor a reference. */
const sharePattern = /^(?:[\d.,]+ ?%|\d ?[/:] ?\d|50 ?[/:] ?50)$/;

/** Matches zero, and the dash that accounting formats show for it. */
const zeroPattern = /^[-+]?[.,]?0[0.,]* ?[-%]?$|^\p{Sc}? ?\p{Pd}+ ?\p{Sc}?$/u;

/** Matches a yes, a no or a check mark. */
const answerPattern =
  /^(?:y(?:es)?|no?|x|true|false|ja?|nein|nee|wahr|falsch|oui|non|vrai|faux|s[iíì]|sim|n[aã]o|verdadero|vero|fals[oa]|はい|いいえ|済み?|未|[✓✔✅☑☐✗✘❌×○◯〇]\uFE0F?)$/u;

/** Returns the form in which values are compared. Every spelling of zero equals an empty cell. */
export function toValueKey(text: string): string {
  const line = toLine(text);
  return zeroPattern.test(splitAmountCell(line).number) ? "" : normalizeLabel(line);
}

/**
 * Lists the values in `rows` that no flag ignores, and chooses what a printed command may ignore. Returns undefined if
 * the column needs no flag. `changing` has the column's cells that a command must not ignore.
 */
export function findOpenColumn(
  { name, cells, ignored }: UnknownColumn,
  rows: readonly number[],
  changing: readonly ChangingCells[],
): OpenColumn | undefined {
  if (ignored === undefined && !rows.some((row) => cells.has(row))) return undefined;
  const getText = (row = 0) => cells.get(row) ?? "";
  const values = [...Map.groupBy(rows, (row) => toValueKey(getText(row)))]
    .filter(([key]) => !ignored?.has(key))
    .map(([, same]) => ({ text: toLine(getText(same[0])), rows: same }))
    .sort((one, other) => other.rows.length - one.rows.length);
  if (values.length === 0) return undefined;
  const marked = new Set(changing.flatMap((each) => each.rows));
  const needsEachValue = ignored !== undefined || hasAnswers(values);
  const role = needsEachValue ? undefined : chooseRole(values, marked);
  return { name, values, role, needsEachValue };
}

/** Only its header says what a yes or a no means: under "Repaid" a yes does not count, and under "Shared" a no. */
function hasAnswers(values: readonly ColumnValue[]): boolean {
  const keys = values.map(({ text }) => toValueKey(text));
  const [commonest = "", ...others] = keys;
  if (commonest === "1") return others.length === 1 && others[0] === "";
  return keys.length <= valuesMax && answerPattern.test(commonest);
}

/** Returns the role that ignores only what is usual, or undefined if nothing is. `values` start with the commonest. */
function chooseRole(
  values: readonly ColumnValue[],
  marked: ReadonlySet<number>,
): string | undefined {
  const unmarked = values.filter(({ rows }) => !rows.some((row) => marked.has(row)));
  const zero = unmarked.find(({ text }) => toValueKey(text) === "");
  const isFew = values.length <= valuesMax;
  const isCounter = values.length > 2 && values.every(({ text }, index) => text === `${index}`);
  const zeroCountMin =
    isFew && !isCounter
      ? (unmarked[0]?.rows.length ?? 0)
      : values.reduce((sum, { rows }) => sum + rows.length, 0) / 2;
  if (zero !== undefined && zero.rows.length >= zeroCountMin) return `ignore:${zero.text}`;
  const isSerial =
    values.length > 1 &&
    values.every(({ text, rows }) => rows.length === 1 && /\d/.test(text)) &&
    !values.some(({ text }) => sharePattern.test(text));
  if (isFew && !isSerial) return unmarked[0] && `ignore:${unmarked[0].text}`;
  return marked.size === 0 ? "ignore" : undefined;
}

/** Removes the line breaks and control characters that a printed command cannot have. */
export function toLine(text: string): string {
  return text.replaceAll(/[\s\p{Cc}\p{Cf}]+/gu, " ").trim();
}
