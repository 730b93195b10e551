import { getCurrencyExponent } from "../../money/currency.ts";
import type { Bill } from "../bill.ts";
import { billDigits } from "../bills.ts";
import { absAmount } from "../entry-content.ts";
import { parseBillNumber } from "../named-columns.ts";
import { splitAmountCell } from "./sheet-amounts.ts";

// A sheet may have formulas that show each member's share or balance. Such a column can be ignored if it agrees with
// the equal split in every row.

/** A cell, and the amount that the equal split gives for it. An empty cell has the text "". */
type CheckedCell = { readonly text: string; readonly amount: bigint; readonly currency: string };

/** The amounts that a column may show for a member, from what they paid for a row and their share of it. */
const formulas: readonly ((paid: bigint, share: bigint) => bigint)[] = [
  (_, share) => share,
  (paid, share) => (paid === 0n ? share : 0n),
  (paid, share) => paid - share,
  (paid, share) => share - paid,
];

/** A balance that does not start at 0 needs this many cells, because the first only gives the opening balance. */
const carriedBalanceCellsMin = 3;

/**
 * Returns whether a column has a member's amount for each row, or the running total of those amounts. `cells` has its
 * filled cells by row number, and every bill lists its sharers.
 */
export function isComputedColumn(
  cells: ReadonlyMap<number, string>,
  member: string,
  bills: readonly Bill[],
): boolean {
  const divide = (total: bigint, parts: Bill["payers"]) =>
    parts.some(({ name }) => name === member) ? total / BigInt(parts.length) : 0n;
  return formulas.some((formula) => {
    const checked = bills.map(({ row, currency, total, payers, sharers }) => ({
      text: cells.get(row) ?? "",
      amount: formula(divide(total, payers), divide(total, sharers)),
      currency,
    }));
    const isEmptyPayment = (index: number) =>
      bills[index]?.isPayment && checked[index]?.text === "";
    return (
      checked.every((cell, index) => isEmptyPayment(index) || showsAmount(cell)) ||
      isRunningTotal(checked) ||
      isRunningTotal(checked.toReversed())
    );
  });
}

/** Returns whether a cell has its amount, apart from rounding. */
function showsAmount({ text, amount, currency }: CheckedCell): boolean {
  return parseCell(text).some((shown) => absAmount(shown - amount) <= getMinorUnit(currency));
}

/** Each cell must differ from the one before it by its row's amount. Both cells may have been rounded. */
function isRunningTotal(cells: readonly CheckedCell[]): boolean {
  const steps = cells.map(({ text, amount, currency }, index) =>
    parseCell(cells[index - 1]?.text ?? "").some((before) =>
      parseCell(text).some(
        (after) => absAmount(after - before - amount) <= 2n * getMinorUnit(currency),
      ),
    ),
  );
  const mayBeCarried = cells.filter(({ amount }) => amount !== 0n).length >= carriedBalanceCellsMin;
  return steps.slice(mayBeCarried ? 1 : 0).every(Boolean);
}

/** Returns the cell's value under each decimal mark, scaled to `billDigits` decimals. A dash or an empty cell is 0. */
function parseCell(text: string): readonly bigint[] {
  if (/^[\s\p{Pd}\p{Sc}]*$/u.test(text)) return [0n];
  const { number } = splitAmountCell(text);
  return ([".", ","] as const).flatMap((decimalMark) => {
    const parsed = parseBillNumber(0, number, decimalMark);
    return parsed.ok ? [parsed.value] : [];
  });
}

function getMinorUnit(currency: string): bigint {
  return 10n ** (billDigits - (getCurrencyExponent(currency) ?? 0n));
}
