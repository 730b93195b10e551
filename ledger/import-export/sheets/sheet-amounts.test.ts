import { expect, test } from "vitest";
import { billDigits } from "../bills.ts";
import { parseBillNumber } from "../named-columns.ts";
import { parseAmount, splitAmountCell } from "./sheet-amounts.ts";

/** Reads a cell of a sheet whose decimal mark is a point. Returns its amount, or the code of its first problem. */
function readCell(cell: string, currency: string | undefined) {
  const codes: string[] = [];
  const total = parseAmount(
    {
      row: 2,
      day: "",
      getText: () => splitAmountCell(cell).number,
      parseNumber: (text) => {
        const parsed = parseBillNumber(2, text, ".");
        if (!parsed.ok) codes.push(parsed.error.code);
        return parsed.ok ? parsed.value : 0n;
      },
      reject: ({ code }) => void codes.push(code),
      unwrap: () => [],
    },
    currency,
  );
  return codes[0] ?? Number(total) / 10 ** Number(billDigits);
}

test.each([
  ["1.200", "JPY", 1200],
  ["１，２００", "JPY", 1200],
  ["(1.200)", "JPY", -1200],
  ["1.200-", "JPY", "amount_unclear"],
  ["1,200", "EUR", 1200],
  ["1.200", "EUR", "amount_unclear"],
  ["1.200-", "EUR", "amount_unclear"],
  ["1.200", undefined, "amount_unclear"],
  ["0.200", "EUR", 0.2],
  ["1.200", "KWD", 1.2],
])("the amount %s in %s is read as %s", (cell, currency, expected) => {
  expect(readCell(cell, currency)).toBe(expected);
});
