// The part `page` of speed.json: every row, bar and count of the benchmark page.
import { isDeepStrictEqual } from "node:util";
import { formatAmount, formatFactor } from "./compare.mjs";

/** The ids of the results against each rival. A bar reads as a win or a loss, so a rival is another way to do the same work. */
const rivalPatterns = {
  hotAccount: /^admission\/postgres-funds-paying-100$/,
  statements: /^admission\/postgres-(?!loop-|.*-(own|p99)-)/,
  statementLatency: /^admission\/postgres-.*-p99-sql-/,
  batch: /^admission\/postgres-loop-/,
  isolationtester: /^interleaving\/race-doctors$/,
  spin: /^interleaving\/(?!race-|.*-(compile|memory)$)/,
  spinWithCompiling: /^interleaving\/.*-compile$/,
  spinMemory: /^interleaving\/(?!race-).*-memory$/,
  pgledger: /^ledger\/add-clients-/,
  hledger: /^ledger\/verify-hledger$/,
  ledger: /^ledger\/verify-ledger-bal$/,
  dvc: /^manifest\/(no-change|one-change|all-executed)$/,
};

/** The rivals whose workloads differ so much that the worst result alone would mislead. */
const rivalsWithMedian = ["statements", "batch", "dvc"];

/** The ids of the results whose baseline is the same program, on another input or with other options. */
const selfComparisonPattern =
  /^admission\/postgres-.*-own-|^admission\/network-round-trip$|^admission\/payouts|^interleaving\/race-scan|^ledger\/memory-client$|^manifest\/large-input$|^site\/build/;

/** The rows of the admission table: a name, and the results beside each baseline, whose ids follow `admission/postgres-`. */
const workloads = [
  ["uniform", "history-uniform-1"],
  ["networkLacking", "network-lacking-20-16", "loop-network-lacking-20-16"],
  ["paying", "funds-paying-100", "loop-funds-paying-100"],
  ["uniform", "history-uniform-100", "loop-history-100"],
  ["soldOut", "funds-sold-out-100", "loop-funds-sold-out-100"],
  ["lacking", "funds-lacking-20-100", "loop-funds-lacking-20-100"],
  ["failing", "failing-rate-sql-100"],
  ["halfFailing", "half-failing-rate-sql-100"],
  ["locked", "locked-rate-sql-100"],
];

export function computePage(results) {
  const rivals = Object.keys(rivalPatterns).map((rival) => [rival, selectBars(results, rival)]);
  return {
    rivals: Object.fromEntries(rivals),
    workloads: workloads.map((workload) => selectWorkload(results, workload)),
    results: results.map(formatResult),
  };
}

/** Counts the workloads in which the hand-written batch beats yichus. */
export function countBatchWins(results) {
  const batches = rankResults(results, "batch");
  const wins = batches.filter(({ verdict }) => verdict === "worse");
  return { wins: wins.length, workloads: batches.length };
}

/** Lists the results against a rival, from our worst to our best. */
export function rankResults(results, rival) {
  return results
    .filter(({ id }) => rivalPatterns[rival].test(id))
    .toSorted((left, right) => left.gain - right.gain);
}

/** Of two middle results, the worse one is the median. */
function selectBars(results, rival) {
  const ids = rankResults(results, rival).map(({ id }) => id);
  const hasMedian = rivalsWithMedian.includes(rival) && ids.length >= 3;
  const median = hasMedian ? ids[Math.floor((ids.length - 1) / 2)] : null;
  return { count: ids.length, median, worst: ids[0] ?? null };
}

/** A row has one rate for yichus, so it omits a batch that was measured in other rounds. */
function selectWorkload(results, [name, ...suffixes]) {
  const [statements, batch] = suffixes.map((suffix) =>
    results.find(({ id }) => id === `admission/postgres-${suffix}`),
  );
  const isSameRounds = batch !== undefined && isDeepStrictEqual(batch.value, statements?.value);
  return {
    name,
    inFlight: Number(suffixes[0].split("-").at(-1)),
    statements: statements?.id ?? null,
    batch: isSameRounds ? batch.id : null,
  };
}

/** A comparison of a program with itself is neither a win nor a loss, so its ratio has no direction. */
function formatResult({ id, figure, point, rounds, ratio, ours, theirs, gain, verdict }) {
  const quotient = ours / theirs;
  const isSelfComparison = selfComparisonPattern.test(id);
  return {
    id,
    figure,
    point,
    rounds,
    ours: formatAmount(ours),
    theirs: formatAmount(theirs),
    verdict,
    isSelfComparison,
    ratio:
      isSelfComparison && quotient < 1
        ? quotient.toPrecision(2)
        : formatFactor(Math.max(gain, 1 / gain)),
    gain: Number(gain.toPrecision(6)),
    range: verdict === "unclear" && rounds > 1 ? formatRange(ratio, quotient) : null,
  };
}

/** Widens the quartiles of the rounds' ratios to include the quotient. With one decimal, 1.03 would seem to be 1. */
function formatRange({ low, high }, quotient) {
  return { low: Math.min(low, quotient).toFixed(2), high: Math.max(high, quotient).toFixed(2) };
}
