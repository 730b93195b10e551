import { describe, expect, test } from "vitest";
import {
  type BenchmarkFigure,
  type BenchmarkReport,
  countTargets,
  decodeBenchmark,
  encodeBenchmark,
  isTargetMet,
} from "./benchmark.ts";
import { formatMeasurement, formatTarget, formatWithUnit } from "./benchmark-format.ts";

const localizedText = { en: "one", ja: "一" };
const spreadAround = (median: number) => ({ median, low: median / 2, high: median * 2 });

const figure: BenchmarkFigure = {
  id: "language/fib",
  subject: "language",
  title: localizedText,
  unit: "ms",
  better: "less",
  reference: localizedText,
  target: { of: "ratio", limit: 12 },
  outcome: {
    status: "measured",
    rounds: 5,
    value: spreadAround(20),
    reference: spreadAround(2),
    ratio: spreadAround(10),
    met: true,
  },
};

const unavailableFigure: BenchmarkFigure = {
  ...figure,
  id: "ledger/relay",
  subject: "ledger",
  outcome: { status: "unavailable", why: "no-server", detail: null },
};

const benchmark: BenchmarkReport = {
  schema: "receipts.benchmark/1",
  volatile: true,
  startedOn: "2026-11-30T10:00:00.000Z",
  finishedOn: "2026-11-30T10:06:00.000Z",
  commit: null,
  machine: {
    system: "Linux",
    release: "6.1",
    architecture: "x64",
    processor: "A processor",
    processors: 2,
    memoryBytes: 8e9,
    node: "v24.0.0",
    postgres: null,
  },
  load: { before: 0.1, after: 1 },
  rounds: 5,
  quick: false,
  figures: [figure, unavailableFigure],
  curves: [
    {
      id: "language/lines",
      subject: "language",
      title: localizedText,
      along: localizedText,
      unit: "ms",
      series: [
        {
          title: localizedText,
          points: [
            { at: 10, value: spreadAround(1) },
            { at: 100, value: spreadAround(10) },
          ],
          exponent: 1,
        },
      ],
    },
  ],
};

/** Returns the benchmark's JSON with a single figure, in which the given fields are replaced. */
function withFigure(changed: Readonly<Record<string, unknown>>): string {
  return JSON.stringify({ ...benchmark, figures: [{ ...figure, ...changed }] });
}

test("a benchmark report round-trips through its JSON text", () => {
  expect(decodeBenchmark(encodeBenchmark(benchmark))).toEqual(benchmark);
});

const { outcome } = figure;
const invalidCases: readonly (readonly [string, string, string])[] = [
  [
    "a missed target that is marked as met",
    withFigure({ target: { of: "ratio", limit: 9 } }),
    "met",
  ],
  [
    "a met target that is marked as missed",
    withFigure({ outcome: { ...outcome, met: false } }),
    "met",
  ],
  ["a `met` flag on a figure that has no target", withFigure({ target: null }), "met"],
  [
    "a median outside of its quartiles",
    withFigure({ outcome: { ...outcome, value: { median: 5, low: 6, high: 7 } } }),
    "in order",
  ],
  ["an unknown subject", withFigure({ subject: "weather" }), "subject"],
  ["a duplicate id", JSON.stringify({ ...benchmark, figures: [figure, figure] }), "id of its own"],
  ["an unknown field", JSON.stringify({ ...benchmark, more: 1 }), "more"],
  [
    "an unknown reason for a missing measurement",
    withFigure({ outcome: { ...unavailableFigure.outcome, why: "rain" } }),
    "why",
  ],
];

test.each(invalidCases)("rejects a benchmark report with %s", (_, text, message) => {
  expect(() => decodeBenchmark(text)).toThrow(message);
});

describe("whether a benchmark target is met", () => {
  const measured = { value: spreadAround(20), reference: spreadAround(2), ratio: spreadAround(10) };
  test.each([
    ["less", { of: "ratio", limit: 10 }, true],
    ["less", { of: "ratio", limit: 9.9 }, false],
    ["less", { of: "value", limit: 20 }, true],
    ["less", { of: "value", limit: 19 }, false],
    ["more", { of: "ratio", limit: 10 }, true],
    ["more", { of: "ratio", limit: 10.1 }, false],
    ["more", { of: "value", limit: 21 }, false],
    ["less", { of: "excess", limit: 18 }, true],
    ["less", { of: "excess", limit: 17 }, false],
    ["more", null, null],
  ] as const)("when %s is better, the target %j gives %s", (better, target, met) => {
    expect(isTargetMet(measured, better, target)).toBe(met);
  });
});

test.each([
  [0.000_123_4, "0.000123"],
  [0.0456, "0.0456"],
  [0.5, "0.5"],
  [1, "1"],
  [5.999, "6"],
  [12.34, "12.3"],
  [99.96, "100"],
  [127.6, "128"],
  [1143, "1,143"],
  [119_000.4, "119,000"],
  [1_234_567, "1,234,567"],
  [3.366e24, "3.37 × 10²⁴"],
])("formats the measurement %d as %s", (amount, text) => {
  expect(formatMeasurement(amount)).toBe(text);
});

test("formats amounts and targets with their unit, and targets with their direction", () => {
  expect(formatWithUnit("ms", 128.4)).toBe("128 ms");
  expect(formatTarget({ of: "value", limit: 75_000 }, { better: "more", unit: "per second" })).toBe(
    "≥ 75,000 per second",
  );
  expect(formatTarget({ of: "ratio", limit: 0.45 }, { better: "less", unit: "ms" })).toBe(
    "≤ 0.45×",
  );
  expect(formatTarget({ of: "excess", limit: 150 }, { better: "less", unit: "ms" })).toBe(
    "≤ +150 ms",
  );
});

test("countTargets counts each target once, as met, missed or not measured", () => {
  if (figure.outcome.status !== "measured") throw new Error("the figure is measured");
  const missed = { ...figure, outcome: { ...figure.outcome, met: false } };
  const figures = [figure, missed, missed, unavailableFigure, { ...figure, target: null }];
  expect(countTargets(figures)).toEqual({ met: 1, missed: 2, absent: 1 });
});
