import { expect, test } from "vitest";
import { inRoot } from "../../scripts/common/paths.ts";
import { findLinter, runLinter } from "../../scripts/install/linters.ts";

const files = ["blocks/run_cells.py", "runs/execution/prepared/prepare_cells.py"].map((name) =>
  inRoot("engine", name),
);

// macOS comes with Python 3.9.
const ruffSettings = ["--no-cache", "--isolated", "--line-length=100", "--target-version=py39"];

test.skipIf(findLinter("ruff") === undefined).for([
  ["check", "--select=E,F,W,I,B,UP,SIM"],
  ["format", "--diff"],
])("ruff %s accepts the programs that execute Python notebooks", (command) => {
  const { status, output } = runLinter("ruff", [...command, ...ruffSettings, ...files]);
  expect(status, output).toBe(0);
});

test.skipIf(findLinter("mypy") === undefined)(
  "mypy accepts the programs that execute Python notebooks",
  () => {
    const { status, output } = runLinter("mypy", ["--strict", "--cache-dir=/dev/null", ...files]);
    expect(status, output).toBe(0);
  },
);
