import type { BenchmarkReport } from "@receipts/formats/site/benchmark.ts";
import { expect, test } from "vitest";
import { createRate } from "./benchmark.testing.ts";
import { combineReports } from "./benchmark-reports.ts";

const earlier: BenchmarkReport = {
  schema: "receipts.benchmark/1",
  volatile: true,
  version: "1.0.0",
  startedOn: "2026-01-01T23:00:00.000Z",
  finishedOn: "2026-01-01T23:30:00.000Z",
  commit: { sha: "abc", clean: true },
  machine: {
    system: "Linux",
    release: "6.1",
    architecture: "x64",
    processor: "Xeon",
    processors: 2,
    memoryBytes: 8e9,
    node: "v24.0.0",
    postgres: "PostgreSQL 15.1",
  },
  load: { before: 1, after: 2 },
  rounds: 3,
  quick: false,
  figures: [createRate("admission/one", 2, 1)],
  curves: [],
};

const later: BenchmarkReport = {
  ...earlier,
  startedOn: "2026-01-01T23:40:00.000Z",
  finishedOn: "2026-01-02T00:10:00.000Z",
  machine: { ...earlier.machine, memoryBytes: 8e9 - 4096 },
  load: { before: 3, after: 4 },
  figures: [createRate("admission/two", 2, 1)],
};

test.for([
  ["first", earlier, later],
  ["last", later, earlier],
] as const)(
  "the combined report covers both files if the published one was measured %s",
  ([, a, b]) => {
    expect(combineReports(a, b)).toMatchObject({
      startedOn: earlier.startedOn,
      finishedOn: later.finishedOn,
      load: { before: 1, after: 4 },
      commit: { sha: "abc", clean: true },
      figures: [...a.figures, ...b.figures],
    });
  },
);

test.for([{ sha: "def", clean: true }, { sha: "abc", clean: false }, null])(
  "the combined commit is not clean if the recorded one is %j",
  (commit) => {
    const combined = combineReports(earlier, { ...later, commit });
    expect(combined.commit).toEqual({ sha: "abc", clean: false });
  },
);

test.for([
  [{ processor: "EPYC" }, 'processor is "Xeon" here and "EPYC" there'],
  [{ processors: 4 }, 'processors is "2" here and "4" there'],
  [{ memoryBytes: 16e9 }, 'memory is "8.0 GB" here and "16.0 GB" there'],
  [{ postgres: "PostgreSQL 16.0" }, 'postgres is "PostgreSQL 15.1" here'],
] as const)("result files whose machines differ in %j fail the build", ([change, message]) => {
  const machine = { ...later.machine, ...change };
  expect(() => combineReports(earlier, { ...later, machine })).toThrow(message);
});

test("result files of different versions fail the build", () => {
  expect(() => combineReports(earlier, { ...later, version: "1.1.0" })).toThrow(
    'version is "1.0.0" here and "1.1.0" there',
  );
});
