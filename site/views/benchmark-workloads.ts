import { element, type Markup } from "@receipts/markup/markup.ts";
import { columnHead, numberCell, numberHead, row, rowHead, table } from "@receipts/markup/table.ts";
import type { Comparison, MeasuredRow, WorkloadRow } from "../data/benchmark-page.ts";
import type { BenchmarkMessages } from "../i18n/en/benchmark.ts";
import { formatVerdict, verdictClasses } from "./benchmark-ratio.ts";

/** Renders the throughput of `yichus/postgres` and both of its baselines, with a row for each main workload. */
export function renderWorkloadTable(
  workloads: readonly WorkloadRow[],
  messages: BenchmarkMessages,
): Markup {
  const { caption, workload, statements, batch } = messages.workloads;
  return table({
    class: "workloads",
    caption,
    head: [columnHead(workload), ["yichus", statements, batch].map(numberHead)],
    rows: workloads.map((each) => renderRow(each, messages)),
  });
}

function renderRow(
  { name, inFlight, statements, batch }: WorkloadRow,
  messages: BenchmarkMessages,
): Markup {
  const names: Readonly<Record<string, string>> = messages.workloads.names;
  const rate = statements && [
    statements.outcome.ours,
    statements.outcome.rounds === 1 ? [" ", element("small", {}, messages.rounds(1))] : undefined,
  ];
  const baselines = [statements, batch].map((each) => each && renderBaseline(each, messages));
  return row(
    rowHead([
      names[name] ?? name,
      " ",
      element("small", {}, messages.workloads.inFlight(inFlight)),
    ]),
    [rate, ...baselines].map((content) =>
      numberCell(content ?? element("small", {}, messages.unavailable)),
    ),
  );
}

/** The verdict names yichus, because it stands under the baseline's rate. */
function renderBaseline(result: MeasuredRow, messages: BenchmarkMessages): Markup {
  const { theirs, verdict, range } = result.outcome;
  const text = formatVerdict(result, messages);
  const isUnclear = verdict === "unclear";
  return [
    theirs,
    " ",
    element(
      "small",
      { class: verdictClasses[verdict] },
      isUnclear ? text : messages.workloads.verdict(text),
    ),
    isUnclear ? [" ", element("small", {}, formatRange(range, messages))] : undefined,
  ];
}

function formatRange(range: Comparison["range"], messages: BenchmarkMessages): string {
  if (range === null) return messages.noRange;
  return messages.range(messages.times(range.low), messages.times(range.high));
}
