import type { BenchmarkPage, MeasuredRow, Rival } from "../data/benchmark-page.ts";
import type { BenchmarkMessages } from "../i18n/en/benchmark.ts";
import { formatVerdict } from "./benchmark-ratio.ts";

/**
 * Writes one sentence for each program. The results supply each direction as well as each number, so a new measurement
 * cannot outdate a sentence.
 */
export function summarizePrograms(
  { getRival, batch }: BenchmarkPage,
  messages: BenchmarkMessages,
): readonly string[] {
  const { summary } = messages;
  const worst = (rival: Rival) => formatComparison(getRival(rival).worst, messages);
  const memory = getRival("spinMemory").worst;
  const memoryVerdict = memory && formatVerdict(memory, messages);
  return [
    summary.admit(worst("hotAccount"), batch.wins, batch.workloads),
    summary.race(worst("isolationtester")),
    summary.interleave(worst("spin"), worst("spinWithCompiling"), memoryVerdict),
    summary.evenly(worst("pgledger"), worst("hledger"), worst("ledger")),
    summary.receipts(worst("dvc")),
  ];
}

/** Formats the words beside a rival's name, as in `2.5× faster than`. */
function formatComparison(row: MeasuredRow | undefined, messages: BenchmarkMessages): string {
  const { unmeasured, unclear, than } = messages.summary;
  if (row === undefined) return unmeasured;
  return row.outcome.verdict === "unclear" ? unclear : than(formatVerdict(row, messages));
}
