import type { Run } from "@receipts/formats/engine/manifest.ts";
import { englishMessages } from "receipts/presentation/language/english.ts";
import { getInputPath } from "receipts/presentation/runs.ts";
import { expect, test } from "vitest";
import { formatSetupCommands } from "./command.ts";
import { describeConditions } from "./conditions.ts";

/**
 * A minimal manifest entry. `materials` are its inputs, `products` its outputs, and `byproducts` its captured standard
 * output and error.
 */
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

test("describeConditions lists a run's normalization patterns, tolerance and environment variables, and omits a secret variable's digest", () => {
  const environment = [
    { name: "YEAR", value: "2025" },
    { name: "KEY", digest: { sha256: "f".repeat(64) } },
  ];
  const inexactRun: Run = {
    ...run,
    observed: true,
    normalize: ["took .*"],
    tolerance: "1e-9",
    environment,
  };
  expect(describeConditions(run, englishMessages)).toEqual([]);
  expect(describeConditions(inexactRun, englishMessages)).toEqual([
    expect.stringContaining("/took .*/ was replaced"),
    expect.stringContaining("relative 1e-9"),
    "Environment: YEAR=2025, KEY (withheld: not published)",
    englishMessages.noStderr,
  ]);
});

test("formatSetupCommands quotes names, creates a run's directories and links, and makes its script executable", () => {
  const scriptRun: Run = {
    ...run,
    command: ["./$(a).sh"],
    materials: [{ name: "work/$(a).sh" }],
    directories: ["-out"],
    links: [{ name: "in/a", target: "work" }],
  };
  expect(formatSetupCommands(scriptRun, () => "URL")).toEqual([
    "curl -fL --create-dirs -o 'work/$(a).sh' URL",
    "mkdir -p ./-out in work",
    'ln -s "$PWD"/work in/a',
    "cd work",
    "chmod +x './$(a).sh'",
  ]);
});

test("getInputPath resolves an input that another run writes to that run's output directory", () => {
  expect(getInputPath([run], { name: "work/x.csv", from: "a/b" })).toBe("artifacts/a/b/x.csv");
  expect(getInputPath([run], { name: "work/x.csv" })).toBe("work/x.csv");
});
