import { readFileSync } from "node:fs";
import { benchmarkSubjects } from "@receipts/formats/site/benchmark.ts";
import { expect, test } from "vitest";
import { findMissingLabels, labelCurve, labelFigure } from "./labels.ts";
import { loadBenchmarks } from "./subjects.ts";

const benchmarks = (await Promise.all(benchmarkSubjects.map(loadBenchmarks))).flat();
const figureLabels = benchmarks.flatMap(({ figures }) => figures).map(({ id }) => labelFigure(id));
const curveLabels = benchmarks.flatMap(({ curves = [] }) => curves).map(({ id }) => labelCurve(id));

test("every figure and curve has labels in English and in Japanese", () => {
  expect(findMissingLabels(benchmarks)).toBeUndefined();
  const texts = [
    ...figureLabels.flatMap(({ title, reference }) => [title, reference]),
    ...curveLabels.flatMap(({ title, along }) => [title, along]),
  ];
  const japanese = /[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}]/u;
  expect(
    texts.filter((text) => japanese.test(text.en) || !japanese.test(text["ja"] ?? "")),
  ).toEqual([]);
});

test.for(["en", "ja"])("no two figures have the same title in %s", (language) => {
  const titles = figureLabels.map(({ title }) => title[language]);
  expect(titles.filter((title, index) => titles.indexOf(title) !== index)).toEqual([]);
});

test.for([
  ["hot-1", "Bosatsu handlers, 90% to one account, 1 in flight", /, 1 connection$/],
  ["rules-uniform-1000", "uniform accounts, 1,000 in flight", /, 1 connection$/],
  ["funds-lacking-20-16", "20% refused for lack of funds, 16 in flight", "SQL statement"],
  ["loop-funds-lacking-2-100", " 2% refused for lack of funds, 100 in flight", /batches of 100$/],
  ["loop-history-100", "history, uniform accounts, 100 in flight", /batches of 100$/],
  ["loop-shared-1000", "shared limit, 90% to one account, 1,000 in flight", "batches of 1,000"],
  ["half-failing-p99-sql-100", ": p99 latency when a counter's constraint rejects 50%", "SQL"],
  ["deferred-rate-own-100", "effect on transfers when a shared limit", "when no transfer"],
] as const)(
  "admission/postgres-%s is labeled with its workload and baseline",
  ([name, title, baseline]) => {
    const labels = labelFigure(`admission/postgres-${name}`, 1);
    expect(labels.title.en).toContain(title);
    expect(labels.reference.en).toMatch(baseline);
  },
);

test.for(["ledger/new", "admission/postgres-new-16", "admission/postgres-loop-new-16"])(
  "the error for %s, which has no title, names the catalogue",
  (id) => {
    const figures = [{ id, unit: "ms", better: "less", target: null }] as const;
    const message = `no title for ${id}. Add the labels to site/i18n/en/benchmark-titles.ts`;
    const benchmark = { name: "new", figures, measure: () => ({ figures: {} }) };
    expect(findMissingLabels([benchmark])).toContain(message);
    expect(() => labelFigure(id)).toThrow(message);
  },
);

test.for(["", "en/", "ja/"])(
  "site/i18n/%sbenchmark-titles.ts imports no other module of the site",
  (directory) => {
    const source = readFileSync(`site/i18n/${directory}benchmark-titles.ts`, "utf8");
    const imports = [...source.matchAll(/from "(.*)"/g)].map(([, specifier = ""]) => specifier);
    expect(
      imports.filter((name) => !/^@receipts\/formats\/|\/benchmark-titles\.ts$/.test(name)),
    ).toEqual([]);
  },
);
