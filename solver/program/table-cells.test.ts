import { expect, test } from "vitest";
import { evaluate } from "../bosatsu/evaluate/evaluate.ts";
import { createValueTypes } from "../bosatsu/evaluate/value-types.ts";
import { floatType } from "../bosatsu/tree/type.ts";
import { readCell } from "./table-cells.ts";

const types = createValueTypes([], evaluate([], new Map()));

test.for([
  ["1.200", undefined, { value: 1.2 }],
  ["1,200", ".", { value: 1200 }],
  ["1,200", ",", { value: 1.2 }],
  ["1,200", undefined, { error: expect.stringContaining("is ambiguous (1.2 or 1200)") }],
] as const)("reads the Float64 cell %s with the decimal mark %s", ([cell, mark, result]) => {
  const style = { scale: undefined, mark: () => mark, defaultMark: "." } as const;
  expect(readCell(cell, floatType, types, style)).toMatchObject(result);
});
