import { readFileSync } from "node:fs";
import { decodeBenchmark } from "@receipts/formats/site/benchmark.ts";
import { expect, test } from "vitest";
import { listResults } from "../../content/demos/speed/compare.mjs";

// Compares what the pages say in words about speed with the published results. If new results fail a test, rewrite
// the sentence. The numbers come from the run speed/summary.

type Result = Readonly<Record<"id" | "figure" | "baseline" | "verdict", string>> & {
  readonly gain: number;
};

const readReport = (name: string) =>
  decodeBenchmark(readFileSync(`bench/results/${name}.json`, "utf8"));
const reports = ["published", "admission"].map(readReport);
const results: readonly Result[] = reports.flatMap(listResults);
const units = new Map(reports.flatMap(({ figures }) => figures.map(({ id, unit }) => [id, unit])));
const besideSql = results.filter(({ baseline }) => baseline.includes("SQL statement per transfer"));
const throughputs = besideSql.filter(({ figure }) => units.get(figure) === "per second");

/** The workloads behind each clause of the sentence on when plain SQL is faster. */
const lossPatterns = {
  "few transfers arrive at once": /-1$/,
  "some of them fail with a database error": /postgres-(half-)?failing-/,
  "a row stays locked": /postgres-locked-/,
};

const lossSentences = {
  en: "faster when few transfers arrive at once, when some of them fail with a database error, or while a row stays locked",
  ja: "同時に届く振替が少ない場合、振替の一部がデータベースのエラーで失敗する場合、行がロックされたままの場合は、",
};

test.for([
  ["docs/why.md", "en"],
  ["content/posts/en/admission-without-locks.mdx", "en"],
  ["site/i18n/en/benchmark.ts", "en"],
  ["docs/ja/why.md", "ja"],
  ["content/posts/ja/admission-without-locks.mdx", "ja"],
  ["site/i18n/ja/benchmark.ts", "ja"],
] as const)("%s says when plain SQL is faster", ([file, language]) => {
  expect(readProse(file)).toContain(lossSentences[language]);
});

test.for(Object.entries(lossPatterns))("plain SQL is faster when %s", ([, pattern]) => {
  const verdicts = throughputs.filter(({ id }) => pattern.test(id)).map(({ verdict }) => verdict);
  expect(new Set(verdicts)).toEqual(new Set(["worse"]));
});

test("plain SQL is faster in no workload that the pages omit", () => {
  // Sixteen callers are still few, and the ranges in why.md show the other two.
  const named = [...Object.values(lossPatterns), /-16$/, /deferred-p99-/, /short-lock-wait-/];
  const others = besideSql.filter(({ id }) => !named.some((pattern) => pattern.test(id)));
  expect(others.length).toBeGreaterThan(0);
  expect(others.filter(({ verdict }) => verdict === "worse")).toEqual([]);
});

test("a hand-written batch wins most comparisons, as why.md says", () => {
  expect(readProse("docs/why.md")).toContain("It is usually faster.");
  const comparisons = results.filter(({ id }) => id.includes("postgres-loop-"));
  const losses = comparisons.filter(({ verdict }) => verdict === "worse");
  expect(losses.length).toBeGreaterThan(comparisons.length / 2);
});

test("the recorded run gains with many callers, most on the hot account, and had the two cores that the pages name", () => {
  const uniform = selectGains(results, /postgres-history-uniform-1000?$/);
  const hot = selectGains(results, /postgres-history-hot-1000?$/);
  expect(Math.min(...uniform)).toBeGreaterThan(1);
  expect(Math.min(...hot)).toBeGreaterThan(Math.max(...uniform));
  expect(readReport("admission").machine.processors).toBe(2);
});

test.for([
  ["README.md", "depend on the machine"],
  ["content/posts/en/admission-without-locks.mdx", "depends on the machine"],
  ["site/i18n/en/benchmark.ts", "depend on the machine"],
  ["content/posts/ja/admission-without-locks.mdx", "マシンによって変わります"],
  ["site/i18n/ja/benchmark.ts", "マシンによって変わります"],
] as const)("%s says that another machine gives another ratio", ([file, words]) => {
  expect(readProse(file)).toContain(words);
});

function selectGains(candidates: typeof results, pattern: RegExp): readonly number[] {
  const gains = candidates.filter(({ id }) => pattern.test(id)).map(({ gain }) => gain);
  if (gains.length === 0) throw new Error(`no measured result matches ${pattern}`);
  return gains;
}

/** Reads a file as one line, with each link reduced to its text. */
function readProse(file: string): string {
  return readFileSync(file, "utf8")
    .replaceAll(/\[([^\]]*)\]\([^)]*\)/g, "$1")
    .replaceAll("\n", " ");
}
