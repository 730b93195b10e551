// A text with random parts, such as a list of keys, is masked, which would also hide a lost append. But if every update
// in a serial order keeps the old text, an update that drops it has lost something.

import type { Difference } from "../common/violation.ts";
import { getColumnKeys } from "../database/object-ids.ts";
import type { SchemaTable } from "../database/schema.ts";
import { getChangedColumns, listRowChanges } from "../result/diagnosis/row-changes.ts";
import type { ExecutedStep } from "../scheduler/executed-step.ts";

/** A random value may contain a shorter one by chance. */
const keptLengthMin = 8;

/** Lists the columns to which a serial order only appends, and in which an interleaving has overwritten a text. */
export function listLostAppends(
  steps: readonly ExecutedStep[],
  serialSteps: readonly ExecutedStep[],
  tables: readonly SchemaTable[],
  isCompared: (key: string, table: SchemaTable) => boolean,
): readonly Difference[] {
  return tables.flatMap((table, index) => {
    const columns = getColumnKeys(table).flatMap((key, column) =>
      isCompared(key, table) ? column : [],
    );
    if (columns.length === 0) return [];
    const serialUpdates = listUpdates(serialSteps, table, index);
    return columns.flatMap((column) => {
      const updates = serialUpdates.filter((update) => update.column === column);
      const isAppendOnly =
        updates.every(({ isKept }) => isKept) &&
        updates.some(({ oldLength }) => oldLength >= keptLengthMin);
      if (!isAppendOnly) return [];
      const racedUpdates = listUpdates(steps, table, index);
      if (racedUpdates.every((update) => update.column !== column || update.isKept)) return [];
      const subject = `${table.name}.${table.columns[column]}`;
      return { table: table.name, subject, text: `${subject} loses an appended value` };
    });
  });
}

/** A step that is not observed was already checked in the run that first took it. */
function listUpdates(steps: readonly ExecutedStep[], table: SchemaTable, index: number) {
  const primaryKey = table.primaryKey.map((number) => table.numbers.indexOf(number));
  return steps.flatMap(({ observation }) => {
    const { before = [], after = [] } = observation?.committed ?? {};
    if (before[index] === after[index]) return [];
    return listRowChanges(before[index] ?? [], after[index] ?? [], primaryKey).flatMap((change) =>
      getChangedColumns(change).map((column) => {
        const oldText = String(change.before?.[column] ?? "");
        const isKept = String(change.after?.[column] ?? "").includes(oldText);
        return { column, oldLength: oldText.length, isKept };
      }),
    );
  });
}
