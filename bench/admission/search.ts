import { decide } from "../../solver/admission/decide/decide.ts";
import { readRequests } from "../../solver/admission/program/requests.ts";
import { type BenchmarkDefinition, type Measurements, pairSamples } from "../harness/definition.ts";
import { timeAlternating } from "../harness/timing.ts";
import { createOrderCounter } from "./search-baseline.ts";
import { loadLedgerProgram } from "./workload.ts";

const sizes = [10, 12, 14, 16, 18, 20];

/**
 * Measures the solver's search for safe orders over all subsets of one connected component, which is a group of
 * operations that share accounts. An order is safe if no step violates an invariant.
 */
export const searchBenchmark: BenchmarkDefinition = {
  name: "search",
  figures: [
    {
      id: "admission/component-table",
      unit: "ms",
      better: "less",
      target: { of: "value", limit: 150 },
    },
  ],
  curves: [
    {
      id: "admission/component-size",
      unit: "ms",
    },
  ],
  measure(rounds): Measurements {
    const timings = sizes.map((size) => timeAlternating(createSearchTasks(size), rounds));
    const toSeries = (taskIndex: number) =>
      // `at` is the x-coordinate of a point: the number of operations.
      sizes.map((at, sizeIndex) => ({ at, values: timings[sizeIndex]?.[taskIndex] ?? [] }));
    const largest = timings.at(-1);
    return {
      figures: { "admission/component-table": pairSamples(largest?.[0], largest?.[1]) },
      curves: { "admission/component-size": [toSeries(0), toSeries(1)] },
    };
  },
};

/** Returns two tasks that count the safe orders: the solver's whole search, and the hand-written baseline. */
function createSearchTasks(size: number): readonly (() => void)[] {
  const { program, buildProblem } = loadLedgerProgram(4, "parity");
  const { requests } = readRequests(generateComponent(size), program);
  const problem = buildProblem(requests, size);
  const countOrders = createOrderCounter(problem, "a3");
  const expected = countOrders();
  return [
    () => {
      const orders = decide(problem).components[0]?.witness?.safeOrders;
      if (Number(orders) !== expected) {
        throw new Error(`${String(orders)} orders of ${size}, by hand ${expected}`);
      }
    },
    countOrders,
  ];
}

/**
 * Returns a JSON batch of transfers that all touch account `a3`, whose balance must stay even. All amounts but two are
 * even.
 */
function generateComponent(size: number): string {
  const transfers = Array.from({ length: size }, (_, index) => {
    const otherAccount = `a${index % 3}`;
    const [source, target] = index % 2 === 0 ? [otherAccount, "a3"] : ["a3", otherAccount];
    const input = {
      source,
      target,
      amount: String(2 + 2 * ((index * 5) % 7) - (index % 9 === 4 ? 1 : 0)),
    };
    return { id: `t${index}`, operation: "transfer", input };
  });
  return JSON.stringify(transfers);
}
