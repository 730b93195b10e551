import { expect, test } from "vitest";
import { createPage, createRate } from "../data/benchmark.testing.ts";
import { benchmarkMessages } from "../i18n/en/benchmark.ts";
import { summarizePrograms } from "./benchmark-summary.ts";

test.for([
  [[30, 20], "2.0× faster than"],
  [[30, 4], "2.5× slower than"],
  [[30, 10], "not clearly faster or slower than"],
  [[], "not measured against"],
] as const)("with the rates %j against 10, the summary says %s", ([rates, words]) => {
  const figures = rates.map((rate) => createRate(`ledger/add-clients-${rate}`, rate, 10));
  expect(summarizePrograms(createPage(figures), benchmarkMessages.en).join()).toContain(
    `${words} pgledger`,
  );
});

test("the summary counts the hand-written batch's wins, but not its ties", () => {
  const figures = [4, 5, 10, 20].map((rate) =>
    createRate(`admission/postgres-loop-history-${rate}`, rate, 10),
  );
  expect(summarizePrograms(createPage(figures), benchmarkMessages.en)[0]).toContain(
    "in 2 of 4 workloads",
  );
});

test("the summary keeps SPIN's two times and its memory apart", () => {
  const createCost = (suffix: string, unit: "ms" | "MB", baseline: number) =>
    ({
      ...createRate(`interleaving/withdrawals${suffix}`, 100, baseline),
      unit,
      better: "less",
    }) as const;
  const figures = [
    createCost("", "ms", 20),
    createCost("-compile", "ms", 300),
    createCost("-memory", "MB", 10),
  ];
  expect(summarizePrograms(createPage(figures), benchmarkMessages.en)[2]).toMatch(
    /5.0× slower than SPIN’s compiled verifier, and 3.0× faster than SPIN with .*: 10× larger/,
  );
});
