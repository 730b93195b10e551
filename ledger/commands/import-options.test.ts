import { expect, test } from "vitest";
import { type ImportOptions, listAdvisedCommands } from "./import-options.ts";

test.each<[string, Partial<ImportOptions>]>([
  ["--dates day-first", { dates: "day-first" }],
  ["--date 2026-03-01", { date: "2026-03-01" }],
  ["--currency EUR", { currency: "EUR" }],
  ["--encoding windows-1250", { encoding: "windows-1250" }],
  ["--column Wie=payer --column Wat=description", { column: ["Wie=payer", "Wat=description"] }],
  ["--as A=Ann", { as: ["A=Ann"] }],
  ["--database URL", { database: "postgres://ann:secret@/ledger" }],
])("the advised command that repeats an import keeps %s", (flags, options) => {
  const { repeat } = listAdvisedCommands({ file: "a.csv", group: "Flat", ...options }, false);
  expect(repeat.join(" ")).toBe(`import a.csv --group Flat ${flags}`);
});
