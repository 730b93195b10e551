import type { ParsedRow } from "./splitwise-entry.ts";

/** A file's amounts in one currency. Amounts have `digits` decimals, and are in the order of the file's people. */
export type CurrencySums = {
  readonly currency: string;
  readonly digits: bigint;
  /** One minor unit of the currency: 100 for yen, which Splitwise writes with two decimals. */
  readonly unit: bigint;
  /** The sum of each person's column. */
  readonly columnTotals: readonly bigint[];
  /** The file's `Total balance` row. */
  readonly stated: { readonly row: number; readonly amounts: readonly bigint[] } | undefined;
  /** The rows with fractions of a minor unit. */
  readonly fractional: readonly { readonly row: number; readonly day: string }[];
};

/** Adds up the columns of a file's rows, by currency. `personCount` is the number of person columns. */
export function computeSums(
  lines: readonly ParsedRow[],
  totals: readonly ParsedRow[],
  personCount: number,
): readonly CurrencySums[] {
  const byCurrency = Map.groupBy(lines, ({ currency }) => currency);
  const samples = new Map([...lines, ...totals].map((line) => [line.currency, line]));
  return [...samples.values()].map(({ currency, digits, exponent }) => {
    const currencyLines = byCurrency.get(currency) ?? [];
    const unit = 10n ** (digits - exponent);
    const total = totals.findLast((line) => line.currency === currency);
    return {
      currency,
      digits,
      unit,
      columnTotals: sumColumns(currencyLines, personCount),
      stated: total && { row: total.row, amounts: sumColumns([total], personCount) },
      fractional: currencyLines
        .filter(({ net }) => net.some(({ amount }) => amount % unit !== 0n))
        .map(({ row, day }) => ({ row, day })),
    };
  });
}

/** Returns whether the rows add up to the file's own total, if it has one. */
export function matchesStatedTotal({ columnTotals, stated }: CurrencySums): boolean {
  return stated?.amounts.every((amount, person) => amount === columnTotals[person]) ?? true;
}

function sumColumns(lines: readonly ParsedRow[], personCount: number): readonly bigint[] {
  const sums = Array.from({ length: personCount }, () => 0n);
  for (const { person, amount } of lines.flatMap(({ net }) => net)) {
    sums[person] = (sums[person] ?? 0n) + amount;
  }
  return sums;
}
