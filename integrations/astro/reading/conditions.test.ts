import type { Run } from "@receipts/formats/engine/manifest.ts";
import { expect, test } from "vitest";
import { english } from "../language/english.ts";
import { describeConditions } from "./conditions.ts";
import { getInputPath } from "./runs.ts";

const run: Run = {
  id: "a/b",
  title: { en: "B" },
  directory: "work",
  command: ["true"],
  exitCode: 0,
  materials: [],
  products: [],
  byproducts: [],
  requires: [],
  pages: [],
};

test("a receipt states the normalization, the tolerance and the variables, without a secret's digest", () => {
  const environment = [
    { name: "YEAR", value: "2025" },
    { name: "KEY", digest: { sha256: "f".repeat(64) } },
  ];
  const inexact: Run = {
    ...run,
    observed: true,
    normalize: ["took .*"],
    tolerance: "1e-9",
    environment,
  };
  expect(describeConditions(run, english)).toEqual([]);
  expect(describeConditions(inexact, english)).toEqual([
    expect.stringContaining("/took .*/ was replaced"),
    expect.stringContaining("relative 1e-9"),
    "Environment: YEAR=2025, KEY (withheld: not published)",
    english.noStderr,
  ]);
});

test("an input that another run writes is read from that run's outputs", () => {
  expect(getInputPath([run], { name: "work/x.csv", from: "a/b" })).toBe("artifacts/a/b/x.csv");
  expect(getInputPath([run], { name: "work/x.csv" })).toBe("work/x.csv");
});
