import { decide } from "../../solver/admission/decide/decide.ts";
import { readRequests } from "../../solver/admission/program/requests.ts";
import { type BenchmarkDefinition, type Measurements, pairSamples } from "../harness/definition.ts";
import { timeAlternating } from "../harness/timing.ts";
import { createOrderCounter } from "./search-baseline.ts";
import { loadLedgerProgram } from "./workload.ts";

const sizes = [10, 12, 14, 16, 18, 20];

const baselineTitle = {
  en: "a specialized counting loop over typed arrays",
  ja: "型付き配列で順序を数える手書きコード",
};

/** Measures the search over all subsets of one component. */
export const searchBenchmark: BenchmarkDefinition = {
  name: "search",
  figures: [
    {
      id: "admission/component-table",
      title: {
        en: "witness search over 20 operations, counting safe orders",
        ja: "効果の分かっている 20 件の操作の探索（順序も数える）",
      },
      unit: "ms",
      better: "less",
      reference: baselineTitle,
      target: { of: "value", limit: 150 },
    },
  ],
  curves: [
    {
      id: "admission/component-size",
      title: { en: "Witness search", ja: "成分の探索" },
      along: { en: "operations in the component", ja: "成分の操作の数" },
      unit: "ms",
      series: [{ en: "yichus", ja: "探索" }, baselineTitle],
    },
  ],
  measure(rounds): Measurements {
    const timings = sizes.map((size) => timeAlternating(createSearchTasks(size), rounds));
    const toSeries = (taskIndex: number) =>
      sizes.map((at, size) => ({ at, values: timings[size]?.[taskIndex] ?? [] }));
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

/** Returns transfers that all touch `a3`, whose balance a policy keeps even; all amounts but two are even. */
function generateComponent(size: number): string {
  const rows = Array.from({ length: size }, (_, index) => {
    const other = `a${index % 3}`;
    const [source, target] = index % 2 === 0 ? [other, "a3"] : ["a3", other];
    const input = {
      source,
      target,
      amount: String(2 + 2 * ((index * 5) % 7) - (index % 9 === 4 ? 1 : 0)),
    };
    return { id: `t${index}`, operation: "transfer", input };
  });
  return JSON.stringify(rows);
}
