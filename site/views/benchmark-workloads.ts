import type { BenchmarkFigure, BenchmarkMeasurement } from "@receipts/formats/site/benchmark.ts";
import { compareWithBaseline, formatMeasurement } from "@receipts/formats/site/benchmark-format.ts";
import { groupWorkloads, type Workload, type WorkloadRow } from "../data/benchmark-workloads.ts";
import type { BenchmarkMessages } from "../i18n/en/benchmark.ts";
import { element, type Markup, type MarkupElement } from "../markup/markup.ts";
import { formatGain, verdictClasses } from "./benchmark-ratio.ts";
import { columnHead, numberCell, numberHead, row, rowHead } from "./table.ts";

/** The workloads that write nothing but balances. They have no hand-written batch to compare with. */
const foldedNames = new Set(["rules-hot", "rules-uniform", "hot", "uniform"]);

/** Renders the throughput of `yichus/postgres` and both of its baselines, with a group of rows for each workload. */
export function renderWorkloadTable(
  figures: readonly BenchmarkFigure[],
  messages: BenchmarkMessages,
): Markup {
  const { folded, names } = messages.workloads;
  const workloads = groupWorkloads(figures, Object.keys(names));
  const main = workloads.filter(({ name }) => !foldedNames.has(name));
  const further = workloads.filter(({ name }) => foldedNames.has(name));
  const fold = element(
    "details",
    { class: "fold" },
    element("summary", {}, folded),
    renderTable(further, messages),
  );
  return [renderTable(main, messages), further.length > 0 ? fold : undefined];
}

function renderTable(workloads: readonly Workload[], messages: BenchmarkMessages): MarkupElement {
  const { caption, inFlight, statements, batch, names } = messages.workloads;
  const head = row(columnHead(inFlight), ["yichus", statements, batch].map(numberHead));
  const groups = workloads.map(({ name, rows }) =>
    element(
      "tbody",
      {},
      row(element("th", { scope: "rowgroup", colspan: 4 }, names[name] ?? name)),
      rows.map((each) => renderRow(each, messages)),
    ),
  );
  return element(
    "table",
    { class: "workloads" },
    element("caption", {}, caption),
    element("thead", {}, head),
    groups,
  );
}

function renderRow(
  { inFlight, besideStatements, connections, besideBatch }: WorkloadRow,
  messages: BenchmarkMessages,
): Markup {
  const rate = besideStatements && [
    formatMeasurement(besideStatements.value.median),
    besideStatements.rounds === 1 ? [" ", element("small", {}, messages.rounds(1))] : undefined,
  ];
  const statements = besideStatements && [
    renderBaseline(besideStatements, messages),
    connections === undefined
      ? undefined
      : [" ", element("small", {}, messages.workloads.connections(connections))],
  ];
  const batch = besideBatch && renderBaseline(besideBatch, messages);
  return row(
    rowHead(formatMeasurement(inFlight)),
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
