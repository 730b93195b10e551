import type { Run } from "@receipts/formats/engine/manifest.ts";
import { expect, test } from "vitest";
import { findManifestLine } from "./manifest-file.ts";

const runs = ["first", "count"].map((id) => ({ id, materials: [{ name: "data.txt" }] }));

test.for([
  ["indented", JSON.stringify({ runs }, null, 2), 15],
  ["on one line", JSON.stringify({ runs }), 1],
  [
    "with a line for each run",
    `{"runs":[\n${runs.map((run) => JSON.stringify(run)).join(",\n")}]}`,
    3,
  ],
  ["with escaped names", JSON.stringify({ runs }).replace("count", "\\u0063ount"), 1],
] as const)("a run's file is located in a manifest that is %s", ([, text, line]) => {
  expect(findManifestLine(text, { id: "count" } as Run, "data.txt")).toBe(line);
});
