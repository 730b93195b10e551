import type { BenchmarkFigure, BenchmarkMeasurement } from "@receipts/formats/site/benchmark.ts";
import { compareWithBaseline, formatMeasurement } from "@receipts/formats/site/benchmark-format.ts";
import { groupWorkloads, type WorkloadRow } from "../data/benchmark-workloads.ts";
import type { BenchmarkMessages } from "../i18n/en/benchmark.ts";
import { element, type Markup, type MarkupElement } from "../markup/markup.ts";
import { formatGain, verdictClasses } from "./benchmark-ratio.ts";
import { columnHead, numberCell, numberHead, row, rowHead } from "./table.ts";

/** Renders the throughput of `yichus/postgres` and both of its baselines, with a group of rows for each workload. */
export function renderWorkloadTable(
  figures: readonly BenchmarkFigure[],
  messages: BenchmarkMessages,
): MarkupElement {
  const { caption, inFlight, statements, batch, names } = messages.workloads;
  const head = row(columnHead(inFlight), ["yichus", statements, batch].map(numberHead));
  const groups = groupWorkloads(figures, Object.keys(names)).map(({ name, rows }) =>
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
  { inFlight, besideStatements, besideBatch }: WorkloadRow,
  messages: BenchmarkMessages,
): Markup {
  const rate = besideStatements && [
    formatMeasurement(besideStatements.value.median),
    besideStatements.rounds === 1 ? [" ", element("small", {}, messages.rounds(1))] : undefined,
  ];
  const baselines = [besideStatements, besideBatch].map(
    (measurement) => measurement && renderBaseline(measurement, messages),
  );
  return row(
    rowHead(formatMeasurement(inFlight)),
    [rate, ...baselines].map((content) =>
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
  ];
}
