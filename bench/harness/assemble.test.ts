import { expect, test } from "vitest";
import { withLedgerServer } from "../ledger/server.ts";
import { buildCurves, buildFigures, runBenchmark } from "./assemble.ts";
import {
  type BenchmarkDefinition,
  type Measurements,
  MissingRequirementError,
} from "./definition.ts";

const label = { en: "one", ja: "一" };

/** Creates a benchmark with one curve and two figures. The first figure's target is twice its baseline. */
function createBenchmark(measure: BenchmarkDefinition["measure"]): BenchmarkDefinition {
  const plan = { title: label, unit: "ms", better: "less", reference: label } as const;
  return {
    name: "part",
    roundsMax: 3,
    figures: [
      { id: "ledger/one", ...plan, target: { of: "ratio", limit: 2 } },
      { id: "ledger/two", ...plan, target: null },
    ],
    curves: [{ id: "ledger/curve", title: label, along: label, unit: "ms", series: [label] }],
    measure,
  };
}

const measurements = (value: number): Measurements => ({
  figures: {
    "ledger/one": [1, 2, 4].map((reference) => ({ value: value * reference, reference })),
    "ledger/two": { why: "no-pgbench", detail: null },
  },
  curves: {
    "ledger/curve": [
      [
        { at: 1, values: [3] },
        { at: 10, values: [30] },
      ],
    ],
  },
});

test("summarizes the rounds in one figure, computing the ratio within each round", () => {
  const [one, two] = buildFigures(
    "ledger",
    createBenchmark(() => measurements(1.5)),
    measurements(1.5),
  );
  expect(one).toMatchObject({
    id: "ledger/one",
    subject: "ledger",
    outcome: {
      status: "measured",
      rounds: 3,
      value: { median: 3, low: 2.25, high: 4.5 },
      reference: { median: 2 },
      ratio: { median: 1.5, low: 1.5, high: 1.5 },
      met: true,
    },
  });
  expect(two?.outcome).toEqual({ status: "unavailable", why: "no-pgbench", detail: null });
});

test("marks a figure that exceeds its limit as not meeting the target", () => {
  const [one] = buildFigures(
    "ledger",
    createBenchmark(() => measurements(2.5)),
    measurements(2.5),
  );
  expect(one?.outcome).toMatchObject({ met: false });
});

test("computes the growth exponent of a curve", () => {
  const [curve] = buildCurves(
    "ledger",
    createBenchmark(() => measurements(1)),
    measurements(1),
  );
  expect(curve?.series[0]).toMatchObject({ exponent: 1, points: [{ at: 1 }, { at: 10 }] });
});

test("throws if a benchmark omits a planned figure", () => {
  const benchmark = createBenchmark(() => ({ figures: {} }));
  expect(() => buildFigures("ledger", benchmark, { figures: {} })).toThrow(
    "did not measure ledger/one",
  );
});

const failures: readonly (readonly [string, BenchmarkDefinition["measure"], unknown])[] = [
  [
    "PostgreSQL is missing",
    () =>
      withLedgerServer(
        () => Promise.resolve(measurements(1)),
        () => Promise.resolve([]),
      ),
    { why: "no-server", detail: null },
  ],
  [
    "the browser is missing",
    () => {
      throw new MissingRequirementError("no-browser");
    },
    { why: "no-browser", detail: null },
  ],
  [
    "a round measures zero",
    () => measurements(0),
    { why: "failed", detail: "a round measured 0: use more rounds or a quieter machine" },
  ],
  [
    "the benchmark throws",
    () => Promise.reject(new Error("the handler drifts")),
    { why: "failed", detail: "the handler drifts" },
  ],
];

test.each(failures)(
  "marks all of a benchmark's figures unavailable when %s",
  async (_, measure, reason) => {
    const benchmark = createBenchmark(measure);
    const outcome = await runBenchmark(benchmark, 5);
    expect(outcome).toEqual(reason);
    const figures = buildFigures("ledger", benchmark, outcome);
    expect(figures.map((figure) => figure.outcome)).toEqual([
      { status: "unavailable", ...outcome },
      { status: "unavailable", ...outcome },
    ]);
    expect(buildCurves("ledger", benchmark, outcome)).toEqual([]);
  },
);

test("limits the requested rounds to the benchmark's roundsMax", async () => {
  const requestedRounds: number[] = [];
  const benchmark = createBenchmark((rounds) => {
    requestedRounds.push(rounds);
    return measurements(1);
  });
  await runBenchmark(benchmark, 5);
  await runBenchmark(benchmark, 2);
  expect(requestedRounds).toEqual([3, 2]);
});
