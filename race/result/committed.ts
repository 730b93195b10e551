import type { RaceValue } from "@receipts/formats/solver/race.ts";
import { diffRows, subtractRows } from "../common/row-diff.ts";
import { getColumnKeys } from "../database/object-ids.ts";
import type { SchemaTable } from "../database/schema.ts";
import type { TableSnapshot } from "../scheduler/database-state.ts";
import type { ExecutedStep } from "../scheduler/executed-step.ts";
import { getColumnMask, maskValue, type VaryingValues } from "../scheduler/varying.ts";

type ResultSchemaTable = Pick<SchemaTable, "name" | "oid" | "columns" | "numbers" | "primaryKey">;

/** The tables of a race, and the values to mask because they vary. */
export type MaskingContext = {
  readonly tables: readonly ResultSchemaTable[];
  readonly varying: VaryingValues;
};

/** The sorted rows of every table, as another connection would read them, in the order of the race's tables. */
export type CommittedState = readonly (readonly (readonly RaceValue[])[])[];

/** Returns the tables with their rows sorted and varying values masked. */
export function toCommittedState(
  tables: TableSnapshot,
  { tables: schemaTables, varying }: MaskingContext,
): CommittedState {
  return schemaTables.map((table, index) => maskRows(table, tables[index] ?? [], varying));
}

function maskRows(
  table: ResultSchemaTable,
  rows: TableSnapshot[number],
  { columns }: VaryingValues,
) {
  const masks = getColumnKeys(table).map((key) => getColumnMask(columns, key));
  return rows
    .map((row) => masks.map((mask, column) => maskValue(row[column] ?? null, mask)))
    .sort(compareRows);
}

/**
 * Returns the state after a step. Each step was observed in only one interleaving, so its row changes are applied to
 * the state of every other interleaving that contains it.
 */
export function applyStep(
  state: CommittedState,
  { observation }: ExecutedStep,
  masking: MaskingContext,
): CommittedState {
  if (observation?.committed === undefined) return state;
  const { before, after } = observation.committed;
  return state.map((rows, index) => {
    const table = masking.tables[index];
    if (table === undefined || before[index] === after[index]) return rows;
    const { removed, added } = diffRows(
      maskRows(table, before[index] ?? [], masking.varying),
      maskRows(table, after[index] ?? [], masking.varying),
    );
    return [...subtractRows(rows, removed), ...added].sort(compareRows);
  });
}

/** Compares rows by the first value that differs. Numbers sort numerically, and before other values. */
function compareRows(one: readonly RaceValue[], other: readonly RaceValue[]): number {
  for (const [index, value] of one.entries()) {
    const [first, second] = [toSortKey(value), toSortKey(other[index] ?? null)];
    if (first.number !== second.number) return first.number < second.number ? -1 : 1;
    if (first.text !== second.text) return first.text < second.text ? -1 : 1;
  }
  return 0;
}

function toSortKey(value: RaceValue): { readonly number: number; readonly text: string } {
  const text = typeof value === "string" ? value : JSON.stringify(value);
  const isNumber = typeof value === "string" && /^-?\d+(\.\d+)?$/.test(value);
  return { number: isNumber ? Number(value) : Number.POSITIVE_INFINITY, text };
}
