import { decide } from "../../solver/admission/decide/decide.ts";
import { readRequests } from "../../solver/admission/program/requests.ts";
import { type Found, type Part, paired } from "../harness/part.ts";
import { inTurns } from "../harness/timing.ts";
import { programWith } from "./ledger.ts";
import { ordersByHand } from "./table-by-hand.ts";

const sizes = [10, 12, 14, 16, 18, 20];

const byHand = {
  en: "a specialized counting loop over typed arrays",
  ja: "型付き配列で順序を数える手書きコード",
};

/** Measures the search over all subsets of one component. */
export const searchPart: Part = {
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
      reference: byHand,
      target: { of: "value", limit: 150 },
    },
  ],
  curves: [
    {
      id: "admission/component-size",
      title: { en: "Witness search", ja: "成分の探索" },
      along: { en: "operations in the component", ja: "成分の操作の数" },
      unit: "ms",
      series: [{ en: "yichus", ja: "探索" }, byHand],
    },
  ],
  measure(rounds): Found {
    const taken = sizes.map((size) => inTurns(searching(size), rounds));
    const line = (way: number) =>
      sizes.map((at, size) => ({ at, values: taken[size]?.[way] ?? [] }));
    const largest = taken.at(-1);
    return {
      figures: { "admission/component-table": paired(largest?.[0], largest?.[1]) },
      curves: { "admission/component-size": [line(0), line(1)] },
    };
  },
};

/** Returns two ways to count the safe orders: the solver's whole search, and the hand-written reference. */
function searching(size: number): readonly (() => void)[] {
  const { program, ask } = programWith(4, "parity");
  const { requests } = readRequests(component(size), program);
  const question = ask(requests, size);
  const counting = ordersByHand(question, "a3");
  const expected = counting();
  return [
    () => {
      const orders = decide(question).components[0]?.witness?.safeOrders;
      if (Number(orders) !== expected) {
        throw new Error(`${String(orders)} orders of ${size}, by hand ${expected}`);
      }
    },
    counting,
  ];
}

/** Returns transfers that all touch `a3`, whose balance a policy keeps even; all amounts but two are even. */
function component(size: number): string {
  const rows = Array.from({ length: size }, (_, at) => {
    const other = `a${at % 3}`;
    const [source, target] = at % 2 === 0 ? [other, "a3"] : ["a3", other];
    const input = {
      source,
      target,
      amount: String(2 + 2 * ((at * 5) % 7) - (at % 9 === 4 ? 1 : 0)),
    };
    return { id: `t${at}`, operation: "transfer", input };
  });
  return JSON.stringify(rows);
}
