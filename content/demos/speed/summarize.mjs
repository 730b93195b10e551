// Derives the figures of the README and of docs/why.md from the published benchmarks.
import { writeFileSync } from "node:fs";
import { admissionRows, lossesToRivals, otherRows } from "./comparisons.mjs";
import { formatAmount, formatFactor, getResult, results } from "./results.mjs";

const unlisted = new Set(lossesToRivals);
const [admission, others] = [admissionRows.map(toRow), otherRows.map(toRow)];
if (unlisted.size > 0)
  throw new Error(`Add a row for these losses: ${[...unlisted].map(({ id }) => id).join(", ")}`);

const hot = "admission/postgres-funds-paying-100";
const adds = results.filter(({ id }) => id.startsWith("ledger/add-clients-"));
const summary = {
  hot: {
    ...describe(hot, "ahead"),
    connections: /(\d+) connection/.exec(getResult(hot).baseline)[1],
  },
  race: describe("interleaving/race-doctors", "ahead"),
  add: {
    ...describe("ledger/add-clients-8", "behind"),
    worst: formatFactor(Math.max(...adds.map(({ gain }) => 1 / gain))),
  },
  hledger: describe("ledger/verify-hledger", "ahead"),
  ledger: describe("ledger/verify-ledger-bal", "behind"),
  roundTrip: formatAmount(getResult("admission/network-round-trip").ours),
  rates: [
    toRates("One account pays every transfer", "1つの口座がすべての振替を支払う", "funds-paying"),
    toRates("That account is empty", "その口座の残高がない", "funds-sold-out"),
    toRates("No account is hot", "特定の口座に集中しない", "history-uniform", "history"),
  ],
  admission,
  others,
};
writeFileSync("speed.json", `${JSON.stringify(summary, null, 2)}\n`);

/** Returns the figures of a sentence that says that our program is `ahead` or `behind`. Throws if it is not. */
function describe(id, claim) {
  const { ours, theirs, gain } = getResult(id);
  if (gain > 1 !== (claim === "ahead"))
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

/** Returns a row with the faster side and the range of its lead. Throws unless one side wins all of its results. */
function toRow([en, ja, rival, candidates, pattern]) {
  const selected = candidates.filter(({ id }) => pattern.test(id));
  const winners = new Set(selected.map(({ gain }) => gain > 1));
  if (winners.size !== 1) throw new Error(`"${en}" has no single faster side. Rewrite the row.`);
  for (const result of selected) unlisted.delete(result);
  const ours = selected[0].id.startsWith("ledger/") ? "evenly" : "yichus";
  const [faster, fasterJa = faster] = winners.has(true) ? [ours] : rival;
  const factors = selected.map(({ gain }) => Math.max(gain, 1 / gain));
  const ends = [Math.min(...factors), Math.max(...factors)].map(formatFactor);
  return { en, ja, faster, fasterJa, ratio: [...new Set(ends)].join("–") };
}
