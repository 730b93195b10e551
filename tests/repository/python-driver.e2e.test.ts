import { expect, test } from "vitest";
import { inRoot } from "../../scripts/common/paths.ts";
import { findLinter, runLinter } from "../../scripts/install/linters.ts";

const driver = inRoot("engine/blocks/run_cells.py");

// macOS comes with Python 3.9.
const ruffSettings = ["--no-cache", "--isolated", "--line-length=100", "--target-version=py39"];

test.skipIf(findLinter("ruff") === undefined).for([
  ["check", "--select=E,F,W,I,B,UP,SIM"],
  ["format", "--diff"],
])("ruff %s accepts the driver of Python notebooks", (command) => {
  const { status, output } = runLinter("ruff", [...command, ...ruffSettings, driver]);
  expect(status, output).toBe(0);
});

test.skipIf(findLinter("mypy") === undefined)("mypy accepts the driver of Python notebooks", () => {
  const { status, output } = runLinter("mypy", ["--strict", "--cache-dir=/dev/null", driver]);
  expect(status, output).toBe(0);
});
