import type { BenchmarkFigure, BenchmarkMeasurement } from "@receipts/formats/site/benchmark.ts";
import { compareWithBaseline, formatMeasurement } from "@receipts/formats/site/benchmark-format.ts";
import { element, type Markup } from "@receipts/markup/markup.ts";
import { columnHead, numberCell, numberHead, row, rowHead, table } from "@receipts/markup/table.ts";
import { selectWorkloads, type WorkloadRow } from "../data/benchmark-workloads.ts";
import type { BenchmarkMessages } from "../i18n/en/benchmark.ts";
import { formatGain, verdictClasses } from "./benchmark-ratio.ts";

/** Renders the throughput of `yichus/postgres` and both of its baselines, with a row for each main workload. */
export function renderWorkloadTable(
  figures: readonly BenchmarkFigure[],
  messages: BenchmarkMessages,
): Markup {
  const { caption, workload, statements, batch } = messages.workloads;
  return table({
    class: "workloads",
    caption,
    head: [columnHead(workload), ["yichus", statements, batch].map(numberHead)],
    rows: selectWorkloads(figures).map((each) => renderRow(each, messages)),
  });
}

function renderRow(
  { name, inFlight, besideStatements, besideBatch }: WorkloadRow,
  messages: BenchmarkMessages,
): Markup {
  const rate = besideStatements && [
    formatMeasurement(besideStatements.value.median),
    besideStatements.rounds === 1 ? [" ", element("small", {}, messages.rounds(1))] : undefined,
  ];
  const statements = besideStatements && renderBaseline(besideStatements, messages);
  const batch = besideBatch && renderBaseline(besideBatch, messages);
  return row(
    rowHead([
      messages.workloads.names[name],
      " ",
      element("small", {}, messages.workloads.inFlight(inFlight)),
    ]),
    [rate, statements, batch].map((content) =>
      numberCell(content ?? element("small", {}, messages.unavailable)),
    ),
  );
}

/** The verdict names yichus, because it stands under the baseline's rate. */
function renderBaseline(measurement: BenchmarkMeasurement, messages: BenchmarkMessages): Markup {
  const { factor, verdict } = compareWithBaseline(measurement, "more");
  const gain = verdict === "better" ? factor : 1 / factor;
  const text =
    verdict === "unclear"
      ? messages.noClearDifference
      : messages.workloads.verdict(formatGain(gain, messages));
  return [
    formatMeasurement(measurement.reference.median),
    " ",
    element("small", { class: verdictClasses[verdict] }, text),
    verdict === "unclear"
      ? [" ", element("small", {}, formatRange(measurement, messages))]
      : undefined,
  ];
}

/** Formats the quartiles of the rounds' ratios, as in `0.71× to 1.03×`. With one decimal, that range would seem to end at 1. */
function formatRange({ rounds, ratio }: BenchmarkMeasurement, messages: BenchmarkMessages): string {
  if (rounds === 1) return messages.noRange;
  const [low, high] = [messages.times(ratio.low.toFixed(2)), messages.times(ratio.high.toFixed(2))];
  return low === high ? low : messages.range(low, high);
}
