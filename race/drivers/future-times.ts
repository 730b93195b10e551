import { getColumnKeys, toColumnKey } from "../database/object-ids.ts";
import type { SchemaTable } from "../database/schema.ts";
import { getChangedColumns, listRowChanges } from "../result/diagnosis/row-changes.ts";
import type { ExecutedStep } from "../scheduler/executed-step.ts";

/** A time without a zone can be up to 26 hours ahead of the local clock, and still be the current time. */
const zoneMsMax = 26 * 3_600_000;

/** Allows for a time that was rounded up. */
const roundingMs = 1000;

/** `key` identifies the column, and `name` includes its table. */
type TimeUpdate = { readonly key: string; readonly name: string; readonly oldValue: unknown };

/**
 * Lists the updates in a step that set a time in the future. Unlike `updated_at`, such a column may be computed from its
 * old value, so masking it can hide a lost update.
 */
export function listFutureTimeUpdates(
  { observation }: ExecutedStep,
  tables: readonly SchemaTable[],
  isCandidate: (key: string) => boolean,
): readonly TimeUpdate[] {
  const { before = [], after = [] } = observation?.committed ?? {};
  return tables.flatMap((table, index) => {
    if (before[index] === after[index]) return [];
    const keys = getColumnKeys(table);
    if (!keys.some(isCandidate)) return [];
    const primaryKey = table.primaryKey.map((number) => table.numbers.indexOf(number));
    return listRowChanges(before[index] ?? [], after[index] ?? [], primaryKey).flatMap((change) =>
      getChangedColumns(change).flatMap((column) => {
        const key = keys[column] ?? "";
        if (!isCandidate(key) || !isFuture(String(change.after?.[column]))) return [];
        const name = `${table.name}.${table.columns[column]}`;
        return { key, name, oldValue: change.before?.[column] };
      }),
    );
  });
}

/** Names the columns in which a call has read a time, and then replaced another one with a time in the future. */
export function listOverwrittenTimes(
  steps: readonly ExecutedStep[],
  tables: readonly SchemaTable[],
  isCandidate: (key: string) => boolean,
): readonly string[] {
  return steps.flatMap((step, index) =>
    listFutureTimeUpdates(step, tables, isCandidate).flatMap(({ key, name, oldValue }) => {
      const read = listReadValues(steps.slice(0, index), step.participantIndex, key);
      return read.length > 0 && !read.includes(oldValue) ? name : [];
    }),
  );
}

function listReadValues(
  steps: readonly ExecutedStep[],
  call: number,
  key: string,
): readonly unknown[] {
  return steps
    .flatMap(({ responses }) => responses)
    .flatMap(([index, response]) => {
      if (index !== call || "refused" in response || !response.done.startsWith("SELECT")) return [];
      const keys = response.columns?.map(({ table, number }) => toColumnKey(table, number)) ?? [];
      return response.rows.flatMap((row) => row.filter((_, column) => keys[column] === key));
    });
}

function isFuture(value: string): boolean {
  if (!/^\d{4}-\d\d-\d\d /.test(value)) return false;
  // A test may have replaced `Date.now`.
  const aheadMs = Date.parse(value) - (performance.timeOrigin + performance.now());
  return aheadMs > (/ .*[+-]/.test(value) ? roundingMs : zoneMsMax);
}
