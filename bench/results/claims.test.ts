import { readFileSync } from "node:fs";
import { decodeBenchmark } from "@receipts/formats/site/benchmark.ts";
import {
  compareWithBaseline,
  formatFactor,
  formatMeasurement,
} from "@receipts/formats/site/benchmark-format.ts";
import { expect, test } from "vitest";
import { addCurvePoints } from "../../site/data/benchmark-curve-points.ts";
import { readConnections } from "../../site/i18n/benchmark-titles.ts";

// Compares what the pages say about speed with the published results. If new results fail a test, rewrite the sentence.

const readReport = (name: string) =>
  decodeBenchmark(readFileSync(`bench/results/${name}.json`, "utf8"));
const results = ["published", "admission"]
  .flatMap((name) => addCurvePoints(readReport(name)).figures)
  .flatMap(({ id, unit, better, reference, outcome }) => {
    if (outcome.status !== "measured") return [];
    const { factor, verdict } = compareWithBaseline(outcome, better);
    const isAhead = outcome.value.median > outcome.reference.median === (better === "more");
    const gain = isAhead ? factor : 1 / factor;
    return [{ id, unit, baseline: reference.en, outcome, gain, verdict }];
  });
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
  // Sixteen callers are still few.
  const named = [...Object.values(lossPatterns), /-16$/, tiePattern, /postgres-short-lock-wait-/];
  const others = besideSql.filter(({ id }) => !named.some((pattern) => pattern.test(id)));
  expect(others.length).toBeGreaterThan(0);
  expect(others.filter(({ verdict }) => verdict === "worse")).toEqual([]);
});

test("plain SQL has about the same throughput when a few transfers are deferred, as why.md says", () => {
  expect(readProse("docs/why.md")).toContain(
    "about the same throughput when a few transfers are deferred",
  );
  const gains = selectGains(throughputs, tiePattern);
  expect(gains.filter((gain) => Math.max(gain, 1 / gain) > 1.2)).toEqual([]);
});

test("across a network, plain SQL wins only with 16 callers and a lack of funds, as the pages say", () => {
  const notWon = throughputs.filter(
    ({ id, verdict }) => /-network-/.test(id) && verdict !== "better",
  );
  expect(notWon).toMatchObject([
    { id: "admission/postgres-network-sold-out-16", verdict: "worse" },
    { id: "admission/postgres-network-lacking-20-16", verdict: "worse" },
  ]);
});

test("a hand-written batch wins most comparisons, as why.md says", () => {
  expect(readProse("docs/why.md")).toContain("It is usually faster.");
  const comparisons = results.filter(({ id }) => id.includes("postgres-loop-"));
  const losses = comparisons.filter(({ verdict }) => verdict === "worse");
  expect(losses.length).toBeGreaterThan(comparisons.length / 2);
});

test("refused transfers favour the hand-written batch, and plain SQL with 16 callers, as the article and why.md say", () => {
  const losing = [
    /loop-(funds|network)-(sold-out|lacking)-/,
    /(funds|network)-lacking-\d+-16$/,
    /postgres-uniform-16$/,
  ];
  for (const pattern of losing) expect(Math.max(...selectGains(results, pattern))).toBeLessThan(1);
});

test.for([
  ["interleaving/race-doctors", "in OURS ms against THEIRS ms"],
  ["admission/network-round-trip", "round trip of OURS ms"],
  ["ledger/add-clients-8", "8 clients write OURS per second against THEIRS"],
  ["ledger/verify-hledger", "in OURS s, against THEIRS s for `hledger check`"],
  ["ledger/verify-ledger-bal", "THEIRS s for `ledger bal`"],
] as const)("why.md gives the results of %s", ([figure, phrase]) => {
  const outcome = results.find(({ id }) => id === figure)?.outcome;
  const [ours = "", theirs = ""] = [outcome?.value, outcome?.reference].map((time) =>
    formatMeasurement(time?.median ?? Number.NaN),
  );
  expect(readProse("docs/why.md")).toContain(
    phrase.replace("OURS", ours).replace("THEIRS", theirs),
  );
});

test("SPIN with its compile time loses on one of four models, as why.md says", () => {
  const gains = selectGains(results, /^interleaving\/.*-compile$/);
  expect([gains.filter((gain) => gain > 1).length, gains.length]).toEqual([1, 4]);
});

test("the recorded run gains with many callers, most on the hot account, and had the two cores that the pages name", () => {
  const uniform = selectGains(results, /postgres-history-uniform-1000?$/);
  const hot = selectGains(results, /postgres-history-hot-1000?$/);
  expect(Math.min(...uniform)).toBeGreaterThan(1);
  expect(Math.min(...hot)).toBeGreaterThan(Math.max(...uniform));
  expect(readReport("admission").machine.processors).toBe(2);
});

const wins = results.filter(({ gain }) => gain > 1);
const losses = results.filter(({ gain }) => gain < 1);

/** The rows of why.md's tables of ratios: the workload, the faster side and its results. */
const ratioRows = [
  ["A hot account, 16 callers or more", "yichus", throughputs, /(hot|paying)-(16|1000?)$/],
  ["No hot account, 100 callers or more", "yichus", throughputs, /uniform-1000?$/],
  ["Funds are lacking, 100 callers", "yichus", throughputs, /(sold-out|lacking-\d+)-100$/],
  ["One caller", "Plain SQL", throughputs, /-1$/],
  [
    "No hot account, 16 callers, Bosatsu handlers",
    "Plain SQL",
    throughputs,
    /postgres-uniform-16$/,
  ],
  ["Funds are lacking, 16 callers", "Plain SQL", throughputs, /funds-(sold-out|lacking-\d+)-16$/],
  [
    "Funds are lacking, 16 callers, across a network",
    "Plain SQL",
    throughputs,
    /network-(sold-out|lacking-\d+)-16$/,
  ],
  ["Some transfers fail with a database error", "Plain SQL", throughputs, /failing-/],
  ["Some transfers fail: p99 latency", "Plain SQL", latencies, /failing-/],
  ["A row stays locked", "Plain SQL", throughputs, /-lock(ed|-wait)-/],
  ["A row stays locked: p99 latency", "Plain SQL", latencies, /-lock(ed|-wait)-/],
  ["A few transfers are deferred: p99 latency", "Plain SQL", latencies, tiePattern],
  [
    "Against a hand-written batch, the workloads that yichus wins",
    "yichus",
    wins,
    /postgres-loop-/,
  ],
  ["Against a hand-written batch, all others", "Hand-written batch", losses, /postgres-loop-/],
  [
    "`yichus admit` on a file, against a greedy script that proves nothing",
    "The script",
    results,
    /batch-command$/,
  ],
  ["`yichus race`, against `isolationtester`", "yichus", results, /race-doctors$/],
  [
    "`yichus interleave`, against SPIN's compiled verifier",
    "SPIN",
    results,
    /^interleaving\/(?!race-|.*-(compile|memory)$)/,
  ],
  ["With SPIN's compile time, three models", "SPIN", losses, /-compile$/],
  ["With SPIN's compile time, the fourth model", "yichus", wins, /-compile$/],
  ["`yichus interleave`: peak memory", "SPIN", results, /-memory$/],
  ["evenly's `add`, against pgledger's transfer", "pgledger", results, /add-clients-/],
  ["evenly's `consume`, against a polling loop", "The loop", results, /ledger\/consume$/],
  ["`evenly verify-ledger`, against `hledger check`", "evenly", results, /verify-hledger$/],
  ["`evenly verify-ledger`, against `ledger bal`", "Ledger", results, /verify-ledger-bal$/],
] as const;

test.for(ratioRows)(
  "why.md has the faster side and the ratio for: %s",
  ([label, side, candidates, pattern]) => {
    const gains = selectGains(candidates, pattern);
    expect(new Set(gains.map((gain) => gain > 1))).toEqual(new Set([/yichus|evenly/.test(side)]));
    expect(readProse("docs/why.md")).toContain(`| ${label} | ${side} | ${formatRange(gains)} |`);
  },
);

test("why.md has a row for every loss to another program, with the same ratio in Japanese", () => {
  const rival =
    /SQL statement|PL\/pgSQL|greedy|SPIN|isolationtester|pgledger|polling|`h?ledger |dvc/;
  const listed = ratioRows.flatMap(([, , candidates, pattern]) =>
    candidates.filter(({ id }) => pattern.test(id)),
  );
  expect(losses.filter((loss) => rival.test(loss.baseline) && !listed.includes(loss))).toEqual([]);
  const readNumbers = (file: string) => readProse(file).match(/(?<=\| )[\d.,–]+(?= \|)/g);
  expect(readNumbers("docs/ja/why.md")).toEqual(readNumbers("docs/why.md"));
});

test.for([
  ["One account pays every transfer", "funds-paying-100", "loop-funds-paying-100"],
  ["That account is empty", "funds-sold-out-100", "loop-funds-sold-out-100"],
  ["No account is hot", "history-uniform-100", "loop-history-100"],
])("the table in why.md has the recorded rates for: %s", ([label, ...names]) => {
  const [statement, loop] = names.map(
    (name) => results.find(({ id }) => id === `admission/postgres-${name}`)?.outcome,
  );
  const rates = [statement?.value, statement?.reference, loop?.reference];
  const cells = rates.map((rate) => formatMeasurement(rate?.median ?? Number.NaN));
  expect(readProse("docs/why.md")).toContain(`| ${label} | ${cells.join(" | ")} |`);
});

const hotConnections = readReport("admission")
  .figures.filter(({ id }) => id === "admission/postgres-funds-paying-100")
  .map(readConnections)[0];

test("why.md gives the connections of the hot account's baseline", () => {
  expect(readProse("docs/why.md")).toContain(`were fastest on ${hotConnections}.`);
});

test.for(["README.md", "docs/why.md"])(
  "%s gives the hot account's gain with its number of callers",
  (file) => {
    const [, callers, factor] =
      /With (\d+) callers paid from one account, \S+ is (\S+) times/.exec(readProse(file)) ?? [];
    const gains = selectGains(throughputs, new RegExp(`funds-paying-${callers}$`));
    expect(gains.map(formatFactor)).toEqual([factor]);
  },
);

test.for(["README.md", "docs/ja/why.md"])("%s has only speeds that why.md gives", (file) => {
  const speeds = readProse(file).match(/[\d.,]+(?= times|倍|分の1| m?s\b)/g) ?? [];
  expect(speeds).not.toEqual([]);
  expect(readProse("docs/why.md").match(/\d[\d.,]*(?= )/g)).toEqual(expect.arrayContaining(speeds));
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

/** Returns the lowest and the highest factor, or one if they print alike. */
function formatRange(gains: readonly number[]): string {
  const factors = gains.map((gain) => Math.max(gain, 1 / gain));
  return [...new Set([Math.min(...factors), Math.max(...factors)].map(formatFactor))].join("–");
}
