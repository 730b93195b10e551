import { spawnSync } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import {
  type BenchmarkReport,
  decodeBenchmark,
  encodeBenchmark,
} from "@receipts/formats/site/benchmark.ts";
import { afterAll, describe, expect, test } from "vitest";

const directory = mkdtempSync(path.join(os.tmpdir(), "receipts-bench-"));
afterAll(() => rmSync(directory, { recursive: true, force: true }));
const toTempPath = (name: string) => path.join(directory, name);

/** Runs the command as npm does. */
function runBench(...args: readonly string[]) {
  const script = path.join(import.meta.dirname, "bench.ts");
  return spawnSync(process.execPath, [script, ...args], { encoding: "utf8" });
}

describe("npm run bench", () => {
  // This is the fastest benchmark.
  const benchmarkArgs = ["language/starting", "--rounds", "1"];
  const [measuredFile, slowerFile, fasterFile] = ["now.json", "slow.json", "quick.json"].map(
    toTempPath,
  );

  test("runs one benchmark, prints its measurements and writes them to the --out file", () => {
    const { status, stdout, stderr } = runBench(...benchmarkArgs, "--out", measuredFile ?? "");
    expect(stderr).toMatch(/^language\/starting {2}1 figure(, 1 target not met)?\n$/);
    expect(status).toBe(0);
    expect(stdout).toMatch(/`yichus admit`.* ms .*×.* {2}≤ 3×/);
    expect(stdout).toMatch(/[01] of 1 targets met/);
    const { figures, machine } = decodeBenchmark(readFileSync(measuredFile ?? "", "utf8"));
    expect(figures.map(({ id, outcome }) => `${id} ${outcome.status}`)).toEqual([
      "language/cold-start measured",
    ]);
    expect(machine.node).toBe(process.version);
  });

  /**
   * Writes a copy of the measured results in which every ratio to the baseline is multiplied by `factor`, and returns
   * its path.
   */
  function writeScaledResults(file: string | undefined, factor: number): string {
    const measured = decodeBenchmark(readFileSync(measuredFile ?? "", "utf8"));
    const scaled: BenchmarkReport = {
      ...measured,
      figures: measured.figures.map((figure) => {
        const { outcome } = figure;
        if (outcome.status === "unavailable") return figure;
        const { low, median, high } = outcome.ratio;
        const ratio = { low: low * factor, median: median * factor, high: high * factor };
        return { ...figure, target: null, outcome: { ...outcome, ratio, met: null } };
      }),
    };
    writeFileSync(file ?? "", encodeBenchmark(scaled));
    return file ?? "";
  }

  test("--compare reports a regression and exits with code 1", () => {
    const { status, stdout } = runBench(
      ...benchmarkArgs,
      "--compare",
      writeScaledResults(fasterFile, 0.001),
    );
    expect(stdout).toContain("slower language/cold-start: was 0.00");
    expect(status).toBe(1);
  });

  test("--compare reports an improvement and exits with code 0", () => {
    const { status, stdout } = runBench(
      ...benchmarkArgs,
      "--compare",
      writeScaledResults(slowerFile, 1000),
    );
    expect(stdout).toContain("faster language/cold-start");
    expect(status).toBe(0);
  });
});

describe("npm run bench with invalid arguments", () => {
  writeFileSync(toTempPath("old.json"), '{"schema": "receipts.benchmark/1"}');
  test.each([
    [["weather"], 'unknown subject "weather". Available subjects: language language/running'],
    [["--rounds", "many"], "--rounds must be a positive integer"],
    [["--rounds", "0"], 'not "0"'],
    [["--hasty"], "--hasty"],
    [["--compare", toTempPath("none.json")], "is not a benchmark result file"],
    [["--compare", toTempPath("old.json")], "is not a benchmark result file"],
    [["--onto", toTempPath("old.json")], "is not a benchmark result file"],
    [["--out", toTempPath("no/where.json")], "is not writable"],
  ])("rejects %j with exit code 2 before measuring anything", (args, expectedError) => {
    const { status, stdout, stderr } = runBench(...args);
    expect(stderr).toContain(expectedError);
    expect({ status, stdout }).toEqual({ status: 2, stdout: "" });
    expect(existsSync(toTempPath("no"))).toBe(false);
  });
});
