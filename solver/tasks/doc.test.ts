import { referenceSchema } from "@receipts/formats/solver/reference.ts";
import { expect, test } from "vitest";
import { runYichus } from "./yichus.testing.ts";

const files = { "a.bosatsu": "package A\nexport x\n\n# One.\nx = 1\n" };

test("documents a library package given by name", async () => {
  const { out, status } = await runYichus({}, "doc", "Yichus/Spec");
  expect(status).toBe(0);
  expect(out).toContain("# Yichus/Spec\n");
  expect(out).toContain("SumOf(keys: List[String])");
});

test("documents source files from their comments", async () => {
  const result = await runYichus(files, "doc", "a.bosatsu", "--result", "a.md");
  expect(result).toMatchObject({ out: "", status: 0 });
  expect(result.written["a.md"]).toBe("# A\n\n## Values\n\n```bosatsu\nx: Int\n```\n\nOne.\n");
});

test("documents library and source packages together, as Markdown or JSON", async () => {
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
])("rejects %s with exit code 2", async (operand, message) => {
  expect(await runYichus(files, "doc", operand)).toMatchObject({
    status: 2,
    error: `${message}\n`,
  });
});
