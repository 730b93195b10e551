import type { Admission, AdmissionOperation } from "@receipts/formats/solver/admission.ts";
import { formatUnits } from "@receipts/formats/solver/admission-messages.ts";
import type { AmountFields } from "./amount-fields.ts";

/** The inputs of a batch as a table. A cell is a list of lines. */
export type OperationTable = {
  readonly columns: readonly { readonly name: string; readonly numeric: boolean }[];
  readonly rows: readonly {
    readonly operation: AdmissionOperation;
    readonly cells: readonly Cell[];
  }[];
};

export type TabulatedBatch = Pick<Admission, "operations" | "scale"> &
  Partial<Pick<Admission, "keys">> & { readonly amountFields?: AmountFields };

type Cell = readonly string[];
type Column = { readonly name: string; readonly cells: readonly Cell[] };

/**
 * Returns a column for each input field, or one column of JSON if an input is nested. Operations of several types also
 * get a column for that. A result with decimals has one column of changes instead.
 */
export function buildOperationTable(batch: TabulatedBatch): OperationTable {
  const { operations, scale } = batch;
  const hasTypes = new Set(operations.map(({ operation }) => operation)).size > 1;
  const columns: readonly Column[] = [
    ...(hasTypes ? [{ name: "operation", cells: operations.map((it) => [it.operation]) }] : []),
    ...(scale === undefined ? listInputColumns(operations) : [buildChangeColumn(batch)]),
  ];
  return {
    columns: columns.map(({ name, cells }) => ({
      name,
      numeric:
        cells.flat().some(Boolean) && cells.flat().every((line) => /^(?:-?\d+)?$/.test(line)),
    })),
    rows: operations.map((operation, row) => ({
      operation,
      cells: columns.map(({ cells }) => cells[row] ?? []),
    })),
  };
}

function listInputColumns(operations: readonly AdmissionOperation[]): readonly Column[] {
  const records = operations.map(({ input }) => toFlatFields(input));
  const names = [...new Set(records.flatMap((record) => [...(record?.keys() ?? [])]))];
  if (records.includes(undefined) || names.length === 0)
    return [{ name: "input", cells: operations.map(({ input }) => [JSON.stringify(input)]) }];
  return names.map((name) => ({ name, cells: records.map((record) => [record?.get(name) ?? ""]) }));
}

/** Lists each operation's changes, without those of bounded sums. Only a decided operation has all of its changes. */
function buildChangeColumn(batch: TabulatedBatch): Column {
  const { operations, keys = [], scale } = batch;
  const sums = new Set(keys.filter(({ sumOf }) => sumOf !== undefined).map(({ key }) => key));
  const formatDelta = (delta: string) =>
    formatUnits(delta, scale).replace(/^-?/, (sign) => (sign === "" ? "+" : "\u2212"));
  const cells = operations.map((operation) => {
    const isDecided = operation.verdict === "admitted" || operation.verdict === "deferred";
    const changes = operation.effects.filter(({ key }) => isDecided && !sums.has(key));
    return changes.length > 0
      ? changes.map(({ key, delta }) => `${key} ${formatDelta(delta)}`)
      : listScaledInput(operation, batch);
  });
  return { name: "effects", cells };
}

/** Lists an operation's input fields, or only its keys if the decimals of its input are unknown. */
function listScaledInput(
  { operation, input, footprint }: AdmissionOperation,
  { amountFields, scale }: TabulatedBatch,
): Cell {
  const amounts = amountFields?.get(operation);
  const fields = toFlatFields(input);
  if (amounts === undefined || fields === undefined) return footprint;
  return [...fields].map(([name, value]) => {
    const isAmount = amounts.includes(name) && /^-?\d+$/.test(value);
    return `${name}: ${isAmount ? formatUnits(value, scale).replace("-", "\u2212") : value}`;
  });
}

/** Returns the fields of a record of strings and numbers, or undefined for any other input. */
function toFlatFields(input: unknown): ReadonlyMap<string, string> | undefined {
  if (typeof input !== "object" || input === null || Array.isArray(input)) return undefined;
  const fields = Object.entries(input);
  const isFlat = fields.every(
    ([, value]) => typeof value === "string" || typeof value === "number",
  );
  return isFlat ? new Map(fields.map(([name, it]) => [name, String(it)])) : undefined;
}
