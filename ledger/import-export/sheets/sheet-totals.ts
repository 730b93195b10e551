import { normalizeLabel } from "../normalize-label.ts";

/** The fields of a sheet's row that show whether it is a total. */
type SummedRow = {
  /** Empty if the row has no date. */
  readonly day: string;
  readonly title: string;
  readonly currency: string | undefined;
  readonly total: bigint;
  readonly payerKey: string;
  readonly receiver: string;
};

type Sum = { readonly amount: bigint; readonly count: number };

type TotalRow<Row> = { readonly row: Row; readonly count: number };

/** The sums of the rows so far, by `listSumKeys`. */
type Sums = Map<string, Sum>;

/** The maximum number of consecutive totals. A longer run is not recognized, so its rows without a date are rejected. */
const totalRowsMax = 202;

/**
 * Finds the rows that equal the sum of the rows above them, for one payer or for all. In the middle of a sheet that
 * happens by chance, so a row there must also lack a date or have a label such as "Total". Each total maps to the number
 * of rows that it and the totals beside it cover.
 */
export function findTotalRows<Row extends SummedRow>(
  rows: readonly Row[],
): ReadonlyMap<Row, number> {
  const totals = new Map<Row, number>();
  // A total covers the whole sheet, or the rows since the previous totals.
  const [sheetSums, sectionSums]: readonly [Sums, Sums] = [new Map(), new Map()];
  for (const [index, row] of rows.entries()) {
    if (totals.has(row)) continue;
    const found = findRun(rows, index, [sheetSums, sectionSums]);
    const covered = found.reduce((sum, { count }) => sum + count, 0);
    for (const each of found) totals.set(each.row, covered);
    if (found.length > 0) sectionSums.clear();
    else for (const sums of [sheetSums, sectionSums]) addToSums(sums, row);
  }
  return totals;
}

/** Returns the totals that start at `start`. One must cover several rows; beside it, a payer's total may cover one. */
function findRun<Row extends SummedRow>(
  rows: readonly Row[],
  start: number,
  allSums: readonly Sums[],
): readonly TotalRow<Row>[] {
  const run: TotalRow<Row>[] = [];
  for (let index = start; run.length < totalRowsMax; index += 1) {
    const row = rows[index];
    const count = row && countSummedRows(row, allSums);
    if (row === undefined || count === undefined) break;
    if (count < 2 && !isMarked(row) && row.day !== rows.at(-1)?.day) break;
    run.push({ row, count });
  }
  const isClosing = start + run.length === rows.length;
  const end = isClosing ? -1 : run.findIndex(({ row }) => !isMarked(row));
  const totals = end === -1 ? run : run.slice(0, end);
  return totals.some(({ count }) => count > 1) ? totals : [];
}

/** Returns the most rows whose sum a row equals. A row without a payer may name one in its description instead. */
function countSummedRows(row: SummedRow, allSums: readonly Sums[]): number | undefined {
  if (row.receiver !== "") return undefined;
  const sums = allSums.flatMap((each) =>
    row.payerKey === ""
      ? [...each.values()]
      : listSumKeys(row).flatMap((key) => each.get(key) ?? []),
  );
  const counts = sums.filter(({ amount }) => amount === row.total).map(({ count }) => count);
  if (counts.length > 0) return Math.max(...counts);
  return row.total === 0n ? 0 : undefined;
}

function addToSums(sums: Sums, row: SummedRow): void {
  for (const key of listSumKeys(row)) {
    const { amount = 0n, count = 0 } = sums.get(key) ?? {};
    sums.set(key, { amount: amount + row.total, count: count + 1 });
  }
}

/** Lists the sums that include a row: with and without repayments, for its payer and for all, in its currency and in all. */
function listSumKeys({ receiver, payerKey, currency }: SummedRow): readonly string[] {
  return (receiver === "" ? ["all", "expenses"] : ["all"]).flatMap((kind) =>
    [`=${payerKey}`, ""].flatMap((payer) => [`${kind} =${currency} ${payer}`, `${kind} ${payer}`]),
  );
}

function isMarked({ day, title }: SummedRow): boolean {
  return day === "" || hasTotalWord(title);
}

export function hasTotalWord(title: string): boolean {
  return /total|\bsum|gesamt|[合小]計/.test(normalizeLabel(title));
}
