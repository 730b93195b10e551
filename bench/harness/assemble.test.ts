import { expect, test } from "vitest";
import { readConnections } from "../../site/i18n/benchmark-titles.ts";
import { withLedgerServer } from "../ledger/server.ts";
import { buildCurves, buildFigures, runBenchmark } from "./assemble.ts";
import {
  type BenchmarkDefinition,
  type Measurements,
  MissingRequirementError,
} from "./definition.ts";

/**
 * Creates a benchmark with one curve and two figures (measured quantities). The first figure's target is at most twice
 * its baseline, which is stored as `reference`.
 */
function createBenchmark(measure: BenchmarkDefinition["measure"]): BenchmarkDefinition {
  const sharedFields = { unit: "ms", better: "less" } as const;
  return {
    name: "part",
    roundsMax: 3,
    figures: [
      { id: "ledger/consume", ...sharedFields, target: { of: "ratio", limit: 2 } },
      { id: "ledger/local-add", ...sharedFields, target: null },
    ],
    curves: [{ id: "interleaving/counter", unit: "ms" }],
    measure,
  };
}

const createMeasurements = (value: number): Measurements => ({
  figures: {
    "ledger/consume": [1, 2, 4].map((reference) => ({ value: value * reference, reference })),
    "ledger/local-add": { why: "no-pgbench", detail: null },
  },
  curves: {
    // `at` is the x-coordinate of a point.
    "interleaving/counter": [3, 4].map((first) => [
      { at: 1, values: [first] },
      { at: 10, values: [first * 10] },
    ]),
  },
});

test("buildFigures summarizes a benchmark's rounds as medians and quartiles, computing the ratio to the baseline within each round", () => {
  const [firstFigure, secondFigure] = buildFigures(
    "ledger",
    createBenchmark(() => createMeasurements(1.5)),
    createMeasurements(1.5),
  );
  expect(firstFigure).toMatchObject({
    id: "ledger/consume",
    subject: "ledger",
    title: {
      en: expect.stringContaining("reading events"),
      ja: expect.stringContaining("読み取り"),
    },
    reference: {
      en: expect.stringContaining("polling"),
      ja: expect.stringContaining("ポーリング"),
    },
    outcome: {
      status: "measured",
      rounds: 3,
      value: { median: 3, low: 2.25, high: 4.5 },
      reference: { median: 2 },
      ratio: { median: 1.5, low: 1.5, high: 1.5 },
      met: true,
    },
  });
  expect(secondFigure?.outcome).toEqual({ status: "unavailable", why: "no-pgbench", detail: null });
});

test("buildFigures marks a measurement that exceeds its limit as not meeting the target", () => {
  const [firstFigure] = buildFigures(
    "ledger",
    createBenchmark(() => createMeasurements(2.5)),
    createMeasurements(2.5),
  );
  expect(firstFigure?.outcome).toMatchObject({ met: false });
});

test("the stored label of a baseline names the connections of its fastest pool, and the site reads them back", () => {
  const id = "admission/postgres-hot-100";
  const plan = { id, unit: "per second", better: "more", target: null } as const;
  const outcome = { figures: { [id]: [{ value: 2, reference: 1 }] }, connections: { [id]: 4 } };
  const benchmark = { name: "hot", figures: [plan], measure: () => outcome };
  const figures = buildFigures("admission", benchmark, outcome);
  expect(figures.map(readConnections)).toEqual([4]);
  expect(figures[0]?.reference["ja"]).toContain("接続数4");
});

test("buildCurves computes the growth exponent of each series", () => {
  const [curve] = buildCurves(
    "ledger",
    createBenchmark(() => createMeasurements(1)),
    createMeasurements(1),
  );
  expect(curve?.series[0]).toMatchObject({ exponent: 1, points: [{ at: 1 }, { at: 10 }] });
});

test("buildFigures throws if a benchmark omits a measurement that its definition declares", () => {
  const benchmark = createBenchmark(() => ({ figures: {} }));
  expect(() => buildFigures("ledger", benchmark, { figures: {} })).toThrow(
    "did not measure ledger/consume",
  );
});

const failureCases: readonly (readonly [string, BenchmarkDefinition["measure"], unknown])[] = [
  [
    "PostgreSQL is missing",
    () =>
      withLedgerServer(
        () => Promise.resolve(createMeasurements(1)),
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
    "a round measures a value of zero",
    () => createMeasurements(0),
    { why: "failed", detail: "a round measured 0: use more rounds or a quieter machine" },
  ],
  [
    "the benchmark throws",
    () => Promise.reject(new Error("the handler drifts")),
    { why: "failed", detail: "the handler drifts" },
  ],
];

test.each(failureCases)(
  "all of a benchmark's measurements are marked unavailable when %s",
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

test("runBenchmark limits the requested number of rounds to the benchmark's roundsMax", async () => {
  const requestedRounds: number[] = [];
  const benchmark = createBenchmark((rounds) => {
    requestedRounds.push(rounds);
    return createMeasurements(1);
  });
  await runBenchmark(benchmark, 5);
  await runBenchmark(benchmark, 2);
  expect(requestedRounds).toEqual([3, 2]);
});
