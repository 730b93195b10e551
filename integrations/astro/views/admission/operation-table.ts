import type { Admission, AdmissionOperation } from "@receipts/formats/solver/admission.ts";
import { formatUnits } from "@receipts/formats/solver/admission-messages.ts";

/** The inputs of a batch as a table. */
export type OperationTable = {
  readonly columns: readonly { readonly name: string; readonly numeric: boolean }[];
  readonly rows: readonly {
    readonly operation: AdmissionOperation;
    readonly cells: readonly string[];
  }[];
};

/**
 * Returns a column for each input field, or one column of JSON if an input is nested. Operations of several types also
 * get a column for that. A result with decimals does not say which inputs are scaled, so it shows their effects instead.
 */
export function buildOperationTable({
  operations,
  scale,
}: Pick<Admission, "operations" | "scale">): OperationTable {
  const hasTypes = new Set(operations.map(({ operation }) => operation)).size > 1;
  const columns: readonly Column[] = [
    ...(hasTypes ? [{ name: "operation", cells: operations.map((it) => it.operation) }] : []),
    ...(scale === undefined
      ? listInputColumns(operations)
      : [{ name: "effects", cells: operations.map((it) => formatEffects(it, scale)) }]),
  ];
  return {
    columns: columns.map(({ name, cells }) => ({
      name,
      numeric: cells.some(Boolean) && cells.every((cell) => /^(?:-?\d+)?$/.test(cell)),
    })),
    rows: operations.map((operation, row) => ({
      operation,
      cells: columns.map(({ cells }) => cells[row] ?? ""),
    })),
  };
}

type Column = { readonly name: string; readonly cells: readonly string[] };

function listInputColumns(operations: readonly AdmissionOperation[]): readonly Column[] {
  const records = operations.map(({ input }) => toFlatFields(input));
  const names = [...new Set(records.flatMap((record) => [...(record?.keys() ?? [])]))];
  if (records.includes(undefined) || names.length === 0)
    return [{ name: "input", cells: operations.map(({ input }) => JSON.stringify(input)) }];
  return names.map((name) => ({ name, cells: records.map((record) => record?.get(name) ?? "") }));
}

function formatEffects({ effects }: AdmissionOperation, scale: number): string {
  const formatDelta = (delta: string) =>
    formatUnits(delta, scale).replace(/^-?/, (sign) => (sign === "" ? "+" : "\u2212"));
  return effects.map(({ key, delta }) => `${key}\u00a0${formatDelta(delta)}`).join(", ");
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
