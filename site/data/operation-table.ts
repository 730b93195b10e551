import type { Admission, AdmissionOperation } from "@receipts/formats/solver/admission.ts";

/** The inputs of a batch as a table, with one column per field if all operations have the same fields. */
export type OperationTable = {
  readonly columns: readonly { readonly name: string; readonly numeric: boolean }[];
  readonly rows: readonly {
    readonly operation: AdmissionOperation;
    readonly cells: readonly string[];
  }[];
};

/** Returns a column for each input field, or one column of JSON if the operations differ in shape. */
export function buildOperationTable({ operations }: Pick<Admission, "operations">): OperationTable {
  const records = operations.map(({ input }) => toFlatFields(input));
  const [first] = records;
  const names = first === undefined ? [] : Object.keys(first);
  const isUniform = records.every((it) => it !== undefined && hasSameNames(Object.keys(it), names));
  if (!isUniform || names.length === 0) {
    return {
      columns: [{ name: "input", numeric: false }],
      rows: operations.map((operation) => ({
        operation,
        cells: [JSON.stringify(operation.input)],
      })),
    };
  }
  const cells = records.map((record) => names.map((name) => record?.[name] ?? ""));
  return {
    columns: names.map((name, column) => ({
      name,
      numeric: cells.every((row) => /^-?\d+$/.test(row[column] ?? "")),
    })),
    rows: operations.map((operation, row) => ({ operation, cells: cells[row] ?? [] })),
  };
}

/** Returns the fields of a record of strings and numbers, or undefined for any other input. */
function toFlatFields(input: unknown): Readonly<Record<string, string>> | undefined {
  if (typeof input !== "object" || input === null || Array.isArray(input)) return undefined;
  const fields = Object.entries(input);
  const isFlat = fields.every(
    ([, value]) => typeof value === "string" || typeof value === "number",
  );
  return isFlat ? Object.fromEntries(fields.map(([name, it]) => [name, String(it)])) : undefined;
}

function hasSameNames(left: readonly string[], right: readonly string[]): boolean {
  return left.length === right.length && left.every((name, index) => name === right[index]);
}
