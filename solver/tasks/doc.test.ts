import { referenceSchema } from "@receipts/formats/solver/reference.ts";
import { expect, test } from "vitest";
import { yichusOver } from "./yichus.testing.ts";

const files = { "a.bosatsu": "package A\nexport x\n\n# One.\nx = 1\n" };

test("a package of the library is described by its name", async () => {
  const { out, status } = await yichusOver({}, "doc", "Yichus/Spec");
  expect(status).toBe(0);
  expect(out).toContain("# Yichus/Spec\n");
  expect(out).toContain("SumOf(keys: List[String])");
});

test("sources are described from their comments", async () => {
  const done = await yichusOver(files, "doc", "a.bosatsu", "--result", "a.md");
  expect(done).toMatchObject({ out: "", status: 0 });
  expect(done.written["a.md"]).toBe("# A\n\n## Values\n\n```bosatsu\nx: Int\n```\n\nOne.\n");
});

test("packages of the library and of sources are described together, also as JSON", async () => {
  const named = ["a.bosatsu", "Yichus/Spec", "Yichus/IO"];
  const { out } = await yichusOver(files, "doc", ...named);
  expect(out.match(/^# [A-Z]\S*$/gm)).toEqual(["# Yichus/Spec", "# Yichus/IO", "# A"]);
  const json = await yichusOver(files, "doc", ...named, "--format", "json");
  const { packages } = referenceSchema.parse(JSON.parse(json.out));
  expect(packages.map((it) => it.package)).toEqual(["Yichus/Spec", "Yichus/IO", "A"]);
  expect(packages[2]?.values).toEqual([{ name: "x", type: "Int", parameters: [], about: "One." }]);
});

test.each([
  ["Yichus/Spce", "The library has no package Yichus/Spce. Did you mean `Yichus/Spec`?"],
  ["none.bosatsu", "none.bosatsu: no such file or directory."],
])("%s is refused", async (what, why) => {
  expect(await yichusOver(files, "doc", what)).toMatchObject({ status: 2, error: `${why}\n` });
});
