import type { ParsedRow } from "./parsed-row.ts";

/**
 * The amounts of an imported file in one currency. Each list has one amount per person, in the order of the file's
 * columns.
 */
export type CurrencySums = {
  readonly currency: string;
  /** The number of decimal places to which the file's amounts are scaled. It can exceed the currency's own. */
  readonly digits: bigint;
  /**
   * The size of one minor unit in the file's scaled amounts. It is 100 for yen, which Splitwise writes with two
   * decimals.
   */
  readonly unit: bigint;
  /** The sum of each person's column. */
  readonly columnTotals: readonly bigint[];
  /** The file's `Total balance` row. */
  readonly statedTotal: { readonly row: number; readonly amounts: readonly bigint[] } | undefined;
  /** The rows with fractions of a minor unit. */
  readonly fractionalRows: readonly { readonly row: number; readonly day: string }[];
};

/** Adds up the columns of a file's rows, by currency. `personCount` is the number of person columns. */
export function computeSums(
  rows: readonly ParsedRow[],
  totalRows: readonly ParsedRow[],
  personCount: number,
): readonly CurrencySums[] {
  const byCurrency = Map.groupBy(rows, ({ currency }) => currency);
  const rowByCurrency = new Map(
    [...rows, ...totalRows].map((parsedRow) => [parsedRow.currency, parsedRow]),
  );
  return [...rowByCurrency.values()].map(({ currency, digits, exponent }) => {
    const currencyRows = byCurrency.get(currency) ?? [];
    const unit = 10n ** (digits - exponent);
    const total = totalRows.findLast((parsedRow) => parsedRow.currency === currency);
    return {
      currency,
      digits,
      unit,
      columnTotals: sumColumns(currencyRows, personCount),
      statedTotal: total && { row: total.row, amounts: sumColumns([total], personCount) },
      fractionalRows: currencyRows
        .filter(({ net }) => net.some(({ amount }) => amount % unit !== 0n))
        .map(({ row, day }) => ({ row, day })),
    };
  });
}

/** Returns whether the rows add up to the file's own total, if it has one. */
export function matchesStatedTotal({ columnTotals, statedTotal }: CurrencySums): boolean {
  return statedTotal?.amounts.every((amount, person) => amount === columnTotals[person]) ?? true;
}

function sumColumns(rows: readonly ParsedRow[], personCount: number): readonly bigint[] {
  const sums = Array.from({ length: personCount }, () => 0n);
  for (const { person, amount } of rows.flatMap(({ net }) => net)) {
    sums[person] = (sums[person] ?? 0n) + amount;
  }
  return sums;
}
