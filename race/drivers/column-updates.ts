import { getColumnKeys, toColumnKey } from "../database/object-ids.ts";
import type { SchemaTable } from "../database/schema.ts";
import { getChangedColumns, listRowChanges } from "../result/diagnosis/row-changes.ts";
import type { ExecutedStep } from "../scheduler/executed-step.ts";

/** `key` identifies the column, and `name` includes its table. */
export type ColumnUpdate = {
  readonly key: string;
  readonly name: string;
  readonly column: string;
  readonly oldValue: unknown;
  readonly newValue: unknown;
};

/** Lists the updates of the candidate columns that a step has committed. */
export function listColumnUpdates(
  { observation }: ExecutedStep,
  tables: readonly SchemaTable[],
  isCandidate: (key: string) => boolean,
): readonly ColumnUpdate[] {
  const { before = [], after = [] } = observation?.committed ?? {};
  return tables.flatMap((table, index) => {
    if (before[index] === after[index]) return [];
    const keys = getColumnKeys(table);
    if (!keys.some(isCandidate)) return [];
    const primaryKey = table.primaryKey.map((number) => table.numbers.indexOf(number));
    return listRowChanges(before[index] ?? [], after[index] ?? [], primaryKey).flatMap((change) =>
      getChangedColumns(change).flatMap((column) => {
        const key = keys[column] ?? "";
        if (!isCandidate(key)) return [];
        const own = table.columns[column] ?? "";
        const [oldValue, newValue] = [change.before?.[column], change.after?.[column]];
        return { key, name: `${table.name}.${own}`, column: own, oldValue, newValue };
      }),
    );
  });
}

/** Lists the values of a column that a call has selected. */
export function listReadValues(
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
