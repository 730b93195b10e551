import { getColumnKeys } from "../database/object-ids.ts";
import type { SchemaTable } from "../database/schema.ts";
import { getChangedColumns, listRowChanges } from "../result/diagnosis/row-changes.ts";
import type { ExecutedStep } from "../scheduler/executed-step.ts";

/** A time without a zone can be up to 26 hours ahead of the local clock, and still be the current time. */
const zoneMsMax = 26 * 3_600_000;

/** Allows for a time that was rounded up. */
const roundingMs = 1000;

/**
 * Lists the keys of the columns that a step updates to a time in the future. Unlike `updated_at`, such a column may be
 * computed from its old value, so masking it can hide a lost update.
 */
export function listFutureTimeColumns(
  { observation }: ExecutedStep,
  tables: readonly SchemaTable[],
  isCandidate: (key: string) => boolean,
): readonly string[] {
  const { before = [], after = [] } = observation?.committed ?? {};
  return tables.flatMap((table, index) => {
    if (before[index] === after[index]) return [];
    const keys = getColumnKeys(table);
    if (!keys.some(isCandidate)) return [];
    const primaryKey = table.primaryKey.map((number) => table.numbers.indexOf(number));
    const changes = listRowChanges(before[index] ?? [], after[index] ?? [], primaryKey);
    const columns = changes.flatMap((change) =>
      getChangedColumns(change).filter((column) => isFuture(String(change.after?.[column]))),
    );
    return keys.filter((_, column) => columns.includes(column));
  });
}

function isFuture(value: string): boolean {
  if (!/^\d{4}-\d\d-\d\d /.test(value)) return false;
  // A test may have replaced `Date.now`.
  const aheadMs = Date.parse(value) - (performance.timeOrigin + performance.now());
  return aheadMs > (/ .*[+-]/.test(value) ? roundingMs : zoneMsMax);
}
