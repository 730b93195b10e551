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
import packageJson from "../package.json" with { type: "json" };
import { nightly } from "../tests/support/nightly.ts";
import { runInProcess } from "../tests/support/run-in-process.ts";
import { benchCommand } from "./command.ts";

const directory = mkdtempSync(path.join(os.tmpdir(), "receipts-bench-"));
afterAll(() => rmSync(directory, { recursive: true, force: true }));
const toTempPath = (name: string) => path.join(directory, name);

const runBench = (...args: readonly string[]) =>
  runInProcess({ ...benchCommand, version: "" }, {}, args);

test.for([
  [0.001, "slower language/cold-start: was 0.00", 1] as const,
  ...nightly([1000, "faster language/cold-start", 0]),
])(
  "npm run bench prints a measurement, writes it to the --out file, and compares it with %d times the published one",
  ([factor, comparison, exitCode]) => {
    const measuredFile = toTempPath(`now-${factor}.json`);
    // This is the fastest benchmark.
    const benchmark = [path.join(import.meta.dirname, "bench.ts"), "language/starting"];
    const flags = ["--rounds", "1", "--out", measuredFile, "--compare", writeScaledResults(factor)];
    const { status, stdout, stderr } = spawnSync(process.execPath, [...benchmark, ...flags], {
      encoding: "utf8",
    });
    expect(stderr).toMatch(/^language\/starting {2}1 figure(, 1 target not met)?\n$/);
    expect(stdout).toMatch(/`yichus admit`.* ms .*×.* {2}≤ 3×/);
    expect(stdout).toMatch(/[01] of 1 targets met/);
    expect(stdout).toContain(comparison);
    expect(status).toBe(exitCode);
    const { figures, machine, version } = decodeBenchmark(readFileSync(measuredFile, "utf8"));
    expect(figures.map(({ id, outcome }) => `${id} ${outcome.status}`)).toEqual([
      "language/cold-start measured",
    ]);
    expect(version).toBe(packageJson.version);
    expect(machine.node).toBe(process.version);
  },
);

/**
 * Writes a copy of the published results in which every ratio to the baseline is multiplied by `factor`, and returns
 * its path.
 */
function writeScaledResults(factor: number): string {
  const publishedFile = path.join(import.meta.dirname, "results/published.json");
  const published = decodeBenchmark(readFileSync(publishedFile, "utf8"));
  const scaled: BenchmarkReport = {
    ...published,
    figures: published.figures.map((figure) => {
      const { outcome } = figure;
      if (outcome.status === "unavailable") return figure;
      const { low, median, high } = outcome.ratio;
      const ratio = { low: low * factor, median: median * factor, high: high * factor };
      return { ...figure, target: null, outcome: { ...outcome, ratio, met: null } };
    }),
  };
  const file = toTempPath(`times-${factor}.json`);
  writeFileSync(file, encodeBenchmark(scaled));
  return file;
}

describe("npm run bench with invalid arguments", () => {
  writeFileSync(toTempPath("old.json"), '{"schema": "receipts.benchmark/1"}');
  test.each([
    [["weather"], 'unknown subject "weather". Available subjects: language language/starting'],
    [["--rounds", "many"], "--rounds must be a positive integer"],
    [["--rounds", "0"], 'not "0"'],
    [["--hasty"], "--hasty"],
    [["--compare", toTempPath("none.json")], "is not a benchmark result file"],
    [["--compare", toTempPath("old.json")], "is not a benchmark result file"],
    [["--onto", toTempPath("old.json")], "is not a benchmark result file"],
    [["--out", toTempPath("no/where.json")], "is not writable"],
    [
      ["admission/postgres-history-hot", "--quick", "--out", "bench/results/published.json"],
      "admission/throughput --record",
    ],
  ])("rejects %j with exit code 2 before measuring anything", async (args, expectedError) => {
    const { status, stdout, stderr } = await runBench(...args);
    expect(stderr).toContain(expectedError);
    expect({ status, stdout }).toEqual({ status: 2, stdout: "" });
    expect(existsSync(toTempPath("no"))).toBe(false);
  });
});
