import type { BenchmarkFigure } from "@receipts/formats/site/benchmark.ts";
import { compareWithBaseline } from "@receipts/formats/site/benchmark-format.ts";
import {
  hotAccountCallers,
  type MeasuredFigure,
  type Rival,
  rankResults,
} from "../data/benchmark-headlines.ts";
import type { BenchmarkMessages } from "../i18n/en/benchmark.ts";
import { formatVerdict } from "./benchmark-ratio.ts";

/**
 * Writes one sentence for each program. The results supply each direction as well as each number, so a new measurement
 * cannot outdate a sentence.
 */
export function summarizePrograms(
  figures: readonly BenchmarkFigure[],
  messages: BenchmarkMessages,
): readonly string[] {
  const { summary } = messages;
  const worst = (rival: Rival) => formatComparison(rankResults(figures, rival)[0], messages);
  const batches = rankResults(figures, "batch");
  const losses = batches.filter((figure) => getVerdict(figure) === "worse");
  const [memory] = rankResults(figures, "spinMemory");
  const memoryVerdict = memory && formatVerdict(memory.outcome, memory, messages);
  return [
    summary.admit(hotAccountCallers, worst("hotAccount"), losses.length, batches.length),
    summary.race(worst("isolationtester")),
    summary.interleave(worst("spin"), worst("spinWithCompiling"), memoryVerdict),
    summary.evenly(worst("pgledger"), worst("hledger"), worst("ledger")),
    summary.receipts(worst("dvc")),
  ];
}

/** Formats the words beside a rival's name, as in `2.5× faster than`. */
function formatComparison(figure: MeasuredFigure | undefined, messages: BenchmarkMessages): string {
  const { unmeasured, unclear, than } = messages.summary;
  if (figure === undefined) return unmeasured;
  return getVerdict(figure) === "unclear"
    ? unclear
    : than(formatVerdict(figure.outcome, figure, messages));
}

function getVerdict({ outcome, better }: MeasuredFigure) {
  return compareWithBaseline(outcome, better).verdict;
}
