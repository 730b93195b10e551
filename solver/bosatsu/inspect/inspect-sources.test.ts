import { expect, test } from "vitest";
import { inspectSources } from "./inspect-sources.ts";

const validSource = { path: "a.bosatsu", text: "package A\nexport x\nx = 1\n" };
const sourceWithLint = {
  path: "b.bosatsu",
  text: "package B\nfrom A import x\ny = (\n  z = x\n  1)\n",
};

test("inspectSources returns cloneable data, and a new result when a source changes", () => {
  const inspection = inspectSources([validSource, sourceWithLint], "b.bosatsu", 38);
  expect(inspection).toEqual({
    kind: "value",
    name: "x",
    region: { start: 38, end: 39 },
    type: "Int",
    here: null,
    expanded: null,
    definition: { path: "a.bosatsu", region: { start: 19, end: 20 } },
  });
  expect(structuredClone(inspection)).toEqual(inspection);
  const changed = { path: "a.bosatsu", text: "package A\nexport x\nx = 'text'\n" };
  expect(inspectSources([changed, sourceWithLint], "b.bosatsu", 38)?.type).toBe("String");
  expect(inspectSources([validSource, sourceWithLint], "c.bosatsu", 38)).toBeUndefined();
});
