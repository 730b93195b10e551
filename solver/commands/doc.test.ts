import { referenceSchema } from "@receipts/formats/solver/reference.ts";
import { expect, test } from "vitest";
import { runYichus } from "./yichus.testing.ts";

const files = { "a.bosatsu": "package A\nexport x\n\n# One.\nx = 1\n" };

test("doc prints the reference of a library package that is given by name", async () => {
  const { out, status } = await runYichus({}, "doc", "Yichus/Spec");
  expect(status).toBe(0);
  expect(out).toContain("# Yichus/Spec\n");
  expect(out).toContain("SumOf(keys: List[String])");
});

test("doc generates a reference from the comments in source files", async () => {
  const result = await runYichus(files, "doc", "a.bosatsu", "--result", "a.md");
  expect(result).toMatchObject({ out: "", status: 0 });
  expect(result.written["a.md"]).toBe("# A\n\n## Values\n\n```bosatsu\nx: Int\n```\n\nOne.\n");
});

test("doc combines library and source packages in one Markdown or JSON reference", async () => {
  const operands = ["a.bosatsu", "Yichus/Spec", "Yichus/IO"];
  const { out } = await runYichus(files, "doc", ...operands);
  expect(out.match(/^# [A-Z]\S*$/gm)).toEqual(["# Yichus/Spec", "# Yichus/IO", "# A"]);
  const json = await runYichus(files, "doc", ...operands, "--format", "json");
  const { packages } = referenceSchema.parse(JSON.parse(json.out));
  expect(packages.map((it) => it.package)).toEqual(["Yichus/Spec", "Yichus/IO", "A"]);
  expect(packages[2]?.values).toEqual([{ name: "x", type: "Int", parameters: [], about: "One." }]);
});

test.each([
  ["Yichus/Spce", "The library has no package Yichus/Spce. Did you mean `Yichus/Spec`?"],
  ["none.bosatsu", "none.bosatsu: no such file or directory."],
])("doc exits with 2 for the unknown package or file %s", async (operand, message) => {
  expect(await runYichus(files, "doc", operand)).toMatchObject({
    status: 2,
    error: `${message}\n`,
  });
});
