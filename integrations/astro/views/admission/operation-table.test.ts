import type { Admission, AdmissionOperation } from "@receipts/formats/solver/admission.ts";
import { expect, test } from "vitest";
import { buildOperationTable } from "./operation-table.ts";

function batch(...inputs: readonly AdmissionOperation["input"][]): Pick<Admission, "operations"> {
  return {
    operations: inputs.map((input, index) => ({
      id: `t${index}`,
      operation: "transfer",
      input,
      footprint: [],
      effects: [],
      path: "escrow",
      verdict: "admitted",
    })),
  };
}

test.each([
  [
    "one column per field for records of the same shape",
    [
      { a: "x", n: "1" },
      { a: "y", n: "-20" },
    ],
    "a n# | x 1 | y -20",
  ],
  ["a text column for a field that is not always numeric", [{ n: "1" }, { n: "x" }], "n | 1 | x"],
  ["a numeric column for JSON numbers", [{ n: 1 }], "n# | 1"],
  ["empty cells for records of different shapes", [{ a: "x" }, { b: "x" }], "a b | x  |  x"],
  [
    "one column per field for the same fields in a different order",
    [
      { a: "x", b: "y" },
      { b: "y", a: "x" },
    ],
    "a b | x y | x y",
  ],
  ["one JSON column for nested records", [{ a: { b: "x" } }], 'input | {"a":{"b":"x"}}'],
  ["one JSON column for an input that is not a record", ["x"], 'input | "x"'],
  ["only a header for an empty batch", [], "input"],
])("the operation table has %s", (_, inputs, expected) => {
  const { columns, rows } = buildOperationTable(batch(...inputs));
  const head = columns.map(({ name, numeric }) => (numeric ? `${name}#` : name)).join(" ");
  const actual = [head, ...rows.map(({ cells }) => cells.join(" "))].join(" | ");
  expect(actual).toBe(expected);
});
