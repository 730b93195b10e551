import type { OptionTable, ValueCheck } from "@receipts/formats/options.ts";
import type { Operation } from "../../index.ts";
import { searchBoundMax } from "../../limits.ts";
import { lockWaitMsMax } from "./commit/lock-wait.ts";
import type { AdmitterOptions } from "./types.ts";

export const admitterOptions: OptionTable<AdmitterOptions> = {
  sources: (value) => Array.isArray(value) || "an array of { path, text }",
  database: checkString,
  table: checkString,
  balanceColumn: checkString,
  keyColumn: (value) => {
    const names = [value].flat();
    const isValid = names.length > 0 && names.every((name) => typeof name === "string");
    return isValid || "a string or a non-empty array of strings";
  },
  versionColumn: (value = false) =>
    value === false || typeof value === "string" || "a string or false",
  write: (value) => value === undefined || typeof value === "function" || "a function",
  details: (value = false) => typeof value === "boolean" || "a boolean",
  scale: createRangeCheck(0, 18),
  batchMax: createRangeCheck(1, 1_000_000),
  queueMax: createRangeCheck(1, 10_000_000),
  lockWaitMs: createRangeCheck(1, lockWaitMsMax),
  searchBound: createRangeCheck(0, searchBoundMax),
  amountField: true,
  idsTable: true,
  lints: true,
  onNotice: true,
};

export const operationFields: OptionTable<Operation> = { id: true, operation: true, input: true };

function checkString(value: unknown): true | string {
  return typeof value === "string" || "a string";
}

function createRangeCheck(min: number, max: number): ValueCheck {
  return (given) => {
    const value = given ?? min;
    const isValid = Number.isInteger(value) && Number(value) >= min && Number(value) <= max;
    return isValid || `an integer from ${min} to ${max}`;
  };
}
