// Derives the figures of the README, of docs/why.md and of the benchmark page from the published benchmarks.
import { writeFileSync } from "node:fs";
import { formatAmount, formatFactor, formatGain } from "./compare.mjs";
import { admissionRows, otherRows, requiredResults } from "./comparisons.mjs";
import { listLeads } from "./leads.mjs";
import { computePage, countBatchWins } from "./page.mjs";
import { getResult, results } from "./results.mjs";

const unlisted = new Set(requiredResults);
const [admission, others] = [admissionRows.map(selectFamily), otherRows.map(selectFamily)];
if (unlisted.size > 0)
  throw new Error(`Add a row for these results: ${[...unlisted].map(({ id }) => id).join(", ")}`);

const hot = "admission/postgres-funds-paying-100";
const adds = results.filter(({ id }) => id.startsWith("ledger/add-clients-"));
const summary = {
  hot: {
    ...describe(hot, "better"),
    connections: /(\d+) connection/.exec(getResult(hot).baseline)[1],
  },
  batch: countBatchWins(results),
  race: describe("interleaving/race-doctors", "better"),
  add: {
    ...describe("ledger/add-clients-8", "worse"),
    worst: formatFactor(Math.max(...adds.map(({ gain }) => 1 / gain))),
  },
  hledger: describe("ledger/verify-hledger", "better"),
  ledger: describe("ledger/verify-ledger-bal", "worse"),
  roundTrip: formatAmount(getResult("admission/network-round-trip").ours),
  rates: [
    toRates("One account pays every transfer", "1つの口座がすべての振替を支払う", "funds-paying"),
    toRates("That account is empty", "その口座の残高がない", "funds-sold-out"),
    toRates("No account is hot", "特定の口座に集中しない", "history-uniform", "history"),
  ],
  admission: admission.flatMap(listLeads),
  others: others.flatMap(listLeads),
  ranges: { admission: admission.map(toRanges), others: others.map(toRanges) },
  ties: results.filter(({ verdict }) => verdict === "unclear").map(({ id }) => id),
  page: computePage(results),
};
writeFileSync("speed.json", `${JSON.stringify(summary, null, 2)}\n`);

/** Returns the figures of a sentence that says that our program is `better` or `worse`. Throws if it is not. */
function describe(id, claim) {
  const { ours, theirs, gain, verdict } = getResult(id);
  if (verdict !== claim)
    throw new Error(`${id} is no longer ${claim}. Rewrite the sentences that show it.`);
  const factor = formatFactor(Math.max(gain, 1 / gain));
  return { factor, ours: formatAmount(ours), theirs: formatAmount(theirs) };
}

function toRates(en, ja, workload, loop = workload) {
  const { ours, theirs } = getResult(`admission/postgres-${workload}-100`);
  const batch = getResult(`admission/postgres-loop-${loop}-100`).theirs;
  const rates = { yichus: ours, sql: theirs, batch };
  const cells = Object.entries(rates).map(([name, rate]) => [name, formatAmount(rate)]);
  return { en, ja, ...Object.fromEntries(cells) };
}

/** Returns the results of a family of workloads, with its p99 latencies apart. */
function selectFamily([en, ja, candidates, pattern]) {
  const selected = candidates.filter(({ id }) => pattern.test(id));
  if (selected.length === 0) throw new Error(`No result matches the row "${en}".`);
  for (const result of selected) unlisted.delete(result);
  const latencies = selected.filter(({ id }) => id.includes("-p99-"));
  return { en, ja, main: selected.filter((result) => !latencies.includes(result)), latencies };
}

/** Returns a row with the range of a family's ratios, and that of its p99 latencies if they were measured. */
function toRanges({ en, ja, main, latencies }) {
  return { en, ja, ratio: formatRange(main), latency: formatRange(latencies) };
}

function formatRange(selected) {
  const getRank = ({ gain, verdict }) => (verdict === "unclear" ? 1 : gain);
  const sorted = selected.toSorted((left, right) => getRank(left) - getRank(right));
  const ends = [...sorted.slice(0, 1), ...sorted.slice(-1)].map(formatGain);
  return [...new Set(ends)].join("–");
}
