import { readFileSync } from "node:fs";
import { decodeBenchmark, getGain } from "@receipts/formats/site/benchmark.ts";
import { formatFactor } from "@receipts/formats/site/benchmark-format.ts";
import { expect, test } from "vitest";

// Compares what the pages say about speed with the published results. If new results fail a test, rewrite the sentence.

const readReport = (name: string) =>
  decodeBenchmark(readFileSync(`bench/results/${name}.json`, "utf8"));
const results = ["published", "postgres", "admission"]
  .flatMap((name) => readReport(name).figures)
  .flatMap(({ id, unit, better, reference, outcome }) =>
    outcome.status === "measured"
      ? [{ id, unit, baseline: reference.en, gain: getGain(outcome, better).median }]
      : [],
  );
const besideSql = results.filter(({ baseline }) => baseline.includes("SQL statement per transfer"));
const throughputs = besideSql.filter(({ unit }) => unit === "per second");
const latencies = besideSql.filter(({ unit }) => unit === "ms");

/** The workloads behind each clause of the sentence on when plain SQL is faster. */
const lossPatterns = {
  "few transfers arrive at once": /-1$/,
  "some of them fail with a database error": /postgres-(half-)?failing-/,
  "a row stays locked": /postgres-locked-/,
};

const tiePattern = /postgres-deferred-/;

const lossSentences = {
  en: "faster when few transfers arrive at once, when some of them fail with a database error, or while a row stays locked",
  ja: "同時に届く振替が少ない場合、振替の一部がデータベースのエラーで失敗する場合、行がロックされたままの場合は、",
};

test.for([
  ["README.md", "en"],
  ["docs/admit/limitations.md", "en"],
  ["content/posts/en/admission-without-locks.mdx", "en"],
  ["site/i18n/en/benchmark.ts", "en"],
  ["docs/ja/admit/limitations.md", "ja"],
  ["content/posts/ja/admission-without-locks.mdx", "ja"],
  ["site/i18n/ja/benchmark.ts", "ja"],
] as const)("%s says when plain SQL is faster", ([file, language]) => {
  expect(readProse(file)).toContain(lossSentences[language]);
});

test.for(Object.entries(lossPatterns))("plain SQL is faster when %s", ([, pattern]) => {
  expect(Math.max(...selectGains(throughputs, pattern))).toBeLessThan(1);
});

test("plain SQL is faster in no workload that the pages omit", () => {
  // Sixteen callers are still few.
  const named = [...Object.values(lossPatterns), /-16$/, tiePattern];
  const others = besideSql.filter(({ id }) => !named.some((pattern) => pattern.test(id)));
  expect(others.length).toBeGreaterThan(0);
  expect(others.filter(({ gain }) => gain < 1)).toEqual([]);
});

test("plain SQL is about as fast when a few transfers are deferred, as the limitations say", () => {
  expect(readProse("docs/admit/limitations.md")).toContain(
    "about as fast when a few transfers are deferred",
  );
  const gains = selectGains(besideSql, tiePattern);
  expect(gains.filter((gain) => Math.max(gain, 1 / gain) > 1.2)).toEqual([]);
});

test("a hand-written batch loop can be faster, as the limitations say", () => {
  expect(readProse("docs/admit/limitations.md")).toContain("in PL/pgSQL can also be faster");
  expect(Math.min(...selectGains(results, /postgres-loop-/))).toBeLessThan(1);
});

test("the recorded run gains with many callers, most on the hot account, and had the two cores that the pages name", () => {
  const uniform = selectGains(results, /postgres-history-uniform-1000?$/);
  const hot = selectGains(results, /postgres-history-hot-1000?$/);
  expect(Math.min(...uniform)).toBeGreaterThan(1);
  expect(Math.min(...hot)).toBeGreaterThan(Math.max(...uniform));
  for (const name of ["admission", "postgres"]) expect(readReport(name).machine.processors).toBe(2);
});

test.for([
  ["commits FACTOR times as many transfers", results, /history-uniform-100$/, "gain"],
  ["FACTOR times as many if 90% of them go to one account", results, /history-hot-100$/, "gain"],
  ["up to FACTOR times the throughput", throughputs, /./, "loss"],
  ["up to FACTOR times lower p99 latency", latencies, /./, "loss"],
  ["FACTOR times as fast as PostgreSQL's `isolationtester`", results, /race-doctors$/, "gain"],
] as const)("the README quotes the results in: %s", ([phrase, candidates, pattern, direction]) => {
  const worst = Math.min(...selectGains(candidates, pattern));
  expect(worst < 1 ? "loss" : "gain").toBe(direction);
  expect(readProse("README.md")).toContain(phrase.replace("FACTOR", formatFactor(worst)));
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
