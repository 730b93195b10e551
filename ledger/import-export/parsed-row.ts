import type { ImportTransfer, PersonAmount } from "./import-entry.ts";

/** A parsed row before validation. */
export type ParsedRow = {
  /** The row number in the file, counted from 1. */
  readonly row: number;
  readonly day: string;
  readonly description: string;
  readonly category: string;
  /** The payers column of evenly's tables; empty for other tables. */
  readonly paidBy: string;
  /** The id column of evenly's tables. */
  readonly id: string | undefined;
  /** The only payer, if the format identifies one. */
  readonly payer?: number;
  readonly currency: string;
  /** How many decimals the currency has. */
  readonly exponent: bigint;
  /** The number of decimal places to which this row's amounts are scaled. Splitwise uses two even for yen. */
  readonly digits: bigint;
  /** Undefined where the cell is empty. */
  readonly cost: bigint | undefined;
  /** What each person paid minus their share. Zeros are left out. */
  readonly net: readonly PersonAmount[];
};

/** Pairs payers with receivers in column order until all amounts are covered. */
export function deriveTransfers({ net, digits, exponent }: ParsedRow): readonly ImportTransfer[] {
  const transfers: ImportTransfer[] = [];
  const receivers = net.filter(({ amount }) => amount < 0n).map((part) => ({ ...part }));
  for (const { person: from, amount } of net.filter((part) => part.amount > 0n)) {
    let remaining = amount;
    for (const part of receivers) {
      const transferred = minBigInt(remaining, -part.amount);
      remaining -= transferred;
      part.amount += transferred;
      const minorUnits = roundHalfUp(transferred, digits - exponent);
      if (minorUnits > 0n) transfers.push({ from, to: part.person, amount: minorUnits });
    }
  }
  return transfers;
}

function minBigInt(a: bigint, b: bigint): bigint {
  return [a, b].sort((left, right) => (left < right ? -1 : 1))[0] ?? a;
}

export function sumAmounts(amounts: readonly PersonAmount[]): bigint {
  return amounts.reduce((sum, { amount }) => sum + amount, 0n);
}

/** Drops `digits` decimals, rounding half up. */
export function roundHalfUp(amount: bigint, digits: bigint): bigint {
  const unit = 10n ** digits;
  return (amount + unit / 2n) / unit;
}
