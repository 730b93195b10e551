import { type BenchmarkDefinition, type Measurements, pairSamples } from "../harness/definition.ts";
import { measurePeakMemory } from "../harness/memory.ts";
import { bundleCommand, runProgram } from "../harness/programs.ts";
import { timeAlternatingWallClock } from "../harness/timing.ts";
import { growLedger } from "./grow-ledger.ts";
import { type BenchServer, withLedgerServer } from "./server.ts";

/** The large ledger has a million journals. The small one is the baseline for memory. */
const journalsPerGroup = { small: 5, large: 50 };

/**
 * Measures `evenly verify-ledger` and `evenly rebuild-balances` on a large ledger. Their baseline sums one column, which
 * is the least that either must do.
 */
export const auditBenchmark: BenchmarkDefinition = {
  name: "auditing",
  slow: true,
  roundsMax: 3,
  figures: [
    { id: "ledger/verify-million", unit: "s", better: "less", target: null },
    { id: "ledger/rebuild-million", unit: "s", better: "less", target: { of: "ratio", limit: 8 } },
    { id: "ledger/memory-client", unit: "MB", better: "less", target: { of: "ratio", limit: 1.5 } },
  ],
  measure: (rounds) => withLedgerServer((server) => measureAudit(server, rounds)),
};

async function measureAudit({ pool, url }: BenchServer, rounds: number): Promise<Measurements> {
  const evenly = await bundleCommand("evenly");
  const verify = () => measurePeakMemory([evenly, "verify-ledger", "--database", url]);
  await growLedger(pool, 0, journalsPerGroup.small);
  const smallPeaks = Array.from({ length: rounds }, verify);
  await growLedger(pool, journalsPerGroup.small, journalsPerGroup.large);
  const largePeaks: number[] = [];
  const timings = await timeAlternatingWallClock(
    [
      () => largePeaks.push(verify()),
      () => runProgram([process.execPath, evenly, "rebuild-balances", "--database", url]),
      () => pool.query("select sum(amount_minor) from postings"),
    ],
    rounds,
  );
  const [verifying, rebuilding, summing] = timings.map((times) => times.map((ms) => ms / 1000));
  return {
    figures: {
      "ledger/verify-million": pairSamples(verifying, summing),
      "ledger/rebuild-million": pairSamples(rebuilding, summing),
      "ledger/memory-client": pairSamples(largePeaks, smallPeaks),
    },
  };
}
