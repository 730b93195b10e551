import { expect, test } from "vitest";
import { type ImportOptions, toImportCommand } from "./import-options.ts";
import { importFile } from "./tables/import-export.ts";

test.each<[string, Partial<ImportOptions>]>([
  ["--column Wie=payer --column Wat=description", { column: ["Wie=payer", "Wat=description"] }],
  ["--dry-run", { dryRun: true, dropMissing: false }],
  ["--sheet=-1", { sheet: "-1" }],
])("a printed command keeps %s", (flags, options) => {
  const words = toImportCommand({ file: "a.csv", group: "Flat", ...options });
  expect(words.join(" ")).toBe(`import a.csv --group Flat ${flags}`);
});

test("a printed command has every flag that was given, but not a server's address", () => {
  const flags = Object.keys(importFile.flags);
  const given = Object.fromEntries(flags.map((flag) => [flag, "secret"]));
  const words = toImportCommand({ ...given, file: "a.csv", group: "Flat" });
  expect(words.filter((word) => word.startsWith("--"))).toHaveLength(flags.length);
  expect(words.join(" ")).toContain("--database URL");
});
