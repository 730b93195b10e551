import type { Run } from "@receipts/formats/engine/manifest.ts";
import { expect, test } from "vitest";
import { wasExecuted } from "./runs.ts";

const run: Run = {
  id: "sum",
  title: { en: "Sum" },
  directory: ".",
  command: ["node", "sum.mjs"],
  exitCode: 0,
  materials: [],
  products: [],
  byproducts: [],
  requires: [],
  pages: [],
};

test.for([
  ["good", false, true],
  ["bad", false, true],
  ["unavailable", false, false],
  ["recorded", true, false],
  ["bad", true, false],
] as const)(
  "a run with the verdict %s (recorded: %s) was executed: %s",
  ([verdict, isRecorded, expected]) => {
    expect(wasExecuted({ run: isRecorded ? { ...run, recorded: {} } : run, verdict })).toBe(
      expected,
    );
  },
);
