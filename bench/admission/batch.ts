import { amountText } from "@receipts/formats/site/benchmark-texts.ts";
import type { FigurePlan, Found, Part } from "../harness/part.ts";
import { batchOf, programWith } from "./ledger.ts";
import { costOfWhole } from "./whole.ts";

const operations = 8190;

/** Warm-up rounds for the JIT compiler; with fewer, some rounds still take 50% longer. */
const warmUps = 6;

/** Few accounts that many transfers touch, and many that few do. */
const accountCounts = [50, 10_000] as const;

/** A hand-written greedy loop over the same numbers, which explains and replays nothing. */
export const greedy = {
  en: "a greedy loop over typed arrays",
  ja: "型付き配列での貪欲ループ",
};

/** Measures a batch of TigerBeetle's size, from its text to the result's, over few and over many accounts. */
export const batchPart: Part = {
  name: "batch",
  figures: accountCounts.map(
    (accounts): FigurePlan => ({
      id: `admission/batch-${accounts}`,
      title: {
        en: `8,190 transfers over ${amountText(accounts)} accounts, replayed in one order`,
        ja: `${amountText(accounts)} 口座にわたる 8,190 件の振替（一つの順序で再生）`,
      },
      unit: "ms",
      better: "less",
      reference: greedy,
      target: { of: "value", limit: 150 },
    }),
  ),
  measure(rounds): Found {
    const problems = accountCounts.map((accounts) => ({
      loaded: programWith(accounts),
      batch: batchOf(operations, accounts),
    }));
    const all = Array.from({ length: warmUps + rounds }, () =>
      problems.map((each) => costOfWhole(each)),
    );
    return {
      figures: Object.fromEntries(
        accountCounts.map((accounts, at) => [
          `admission/batch-${accounts}`,
          all.slice(warmUps).flatMap((round) => round[at] ?? []),
        ]),
      ),
    };
  },
};
