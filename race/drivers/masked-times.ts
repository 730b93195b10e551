// A time that is computed from the clock is masked, which would also hide a lost extension of an expiry. But the clock
// explains only a difference as large as the time between two runs, so a larger one is a real difference.

import { listTimes } from "../common/times.ts";
import type { Difference } from "../common/violation.ts";
import { getColumnKeys } from "../database/object-ids.ts";
import type { SchemaTable } from "../database/schema.ts";
import type { TableSnapshot } from "../scheduler/database-state.ts";

/** The final tables of a run, and a period that contains the run, in milliseconds. */
type TimedRun = { readonly tables: TableSnapshot; readonly period: readonly [number, number] };

type ShiftedColumn = Difference & { readonly key: string };

/** Two readings of the clock can differ by this much more than the time between them, because seconds are rounded. */
export const roundingMs = 1000;

/** A random delay that is longer than this is unlikely to stay within `roundingMs` in every serial run. */
export const jitterMs = 10_000;

const units = [
  ["days", 86_400_000],
  ["hours", 3_600_000],
  ["minutes", 60_000],
] as const;

/** Lists the columns whose times differ between two runs by more than the clock has moved, plus `marginMs`. */
export function listShiftedColumns(
  runs: readonly [TimedRun, TimedRun],
  tables: readonly SchemaTable[],
  isCompared: (key: string, table: SchemaTable) => boolean,
  marginMs: number,
): readonly ShiftedColumn[] {
  const bounds = runs.flatMap(({ period }) => period);
  const toleranceMs = Math.max(...bounds) - Math.min(...bounds) + marginMs;
  return tables.flatMap((table, index) => {
    const [rows = [], otherRows = []] = runs.map((run) => run.tables[index]);
    if (rows === otherRows) return [];
    return getColumnKeys(table).flatMap((key, column) => {
      if (!isCompared(key, table)) return [];
      // If any pairing of the times is within the tolerance, so is the sorted one.
      const [times = [], otherTimes = []] = [rows, otherRows].map((each) =>
        each.flatMap((row) => listTimes(row[column] ?? "")).sort((one, other) => one - other),
      );
      if (times.length !== otherTimes.length) return [];
      const shiftMs = times
        .map((time, position) => time - (otherTimes[position] ?? 0))
        .find((ms) => Math.abs(ms) > toleranceMs);
      if (shiftMs === undefined) return [];
      const subject = `${table.name}.${table.columns[column]}`;
      return { key, table: table.name, subject, text: `${subject} is ${formatShift(shiftMs)}` };
    });
  });
}

function formatShift(shiftMs: number): string {
  const ms = Math.abs(shiftMs);
  const [unit, unitMs] = units.find(([, length]) => ms > 1.5 * length) ?? ["seconds", 1000];
  return `about ${Math.round(ms / unitMs)} ${unit} too ${shiftMs < 0 ? "early" : "late"}`;
}
