import type { AdmissionOperation } from "@receipts/formats/solver/admission.ts";
import {
  explainOperation,
  explainOrderDependence,
  formatExcess,
  formatReplay,
  formatVerdictCounts,
} from "@receipts/formats/solver/admission-messages.ts";
import type { LazyAdmission } from "@receipts/formats/solver/encode-admission.ts";
import {
  loadWidthMeasure,
  padToWidth,
  type WidthMeasure,
} from "@receipts/formats/text/align-text.ts";

/** Returns the report: one line per operation, then the totals, then any explanations. */
export async function formatAdmissionLines(
  admission: LazyAdmission,
  explain: boolean,
): Promise<Iterable<string>> {
  const warned = new Set(admission.database?.warnings?.map(({ id }) => id));
  // Iterate only once, because each pass rebuilds the operations.
  const rows = Array.from(admission.operations, (each) =>
    toRow(each, admission, warned.has(each.id)),
  );
  for (const { id, operation = "", index = rows.length } of admission.database?.failed ?? [])
    rows.splice(index, 0, { verdict: "failed", cells: [id, operation, "failed", ""] });
  const measure = await loadWidthMeasure(rows.flatMap(({ cells }) => cells.slice(0, -1)));
  return generateReport(admission, { rows, measure, explain });
}

type ReportOptions = {
  readonly rows: readonly Row[];
  readonly measure: WidthMeasure;
  readonly explain: boolean;
};

function* generateReport(
  admission: LazyAdmission,
  { rows, measure, explain }: ReportOptions,
): Generator<string> {
  yield* formatTable(rows, measure);
  yield "\n";
  for (const line of formatTotals(admission, rows)) yield `${line}\n`;
  if (!explain) return;
  let isFirst = true;
  for (const message of formatExplanations(admission)) {
    yield isFirst ? `\n${message}\n` : `${message}\n`;
    isFirst = false;
  }
}

/**
 * A report for a terminal lists every operation if there are at most `listedOperationsMax`. For a larger batch, it
 * only explains the first `explainedOperationsMax` operations that were not admitted.
 */
const listedOperationsMax = 40;
const explainedOperationsMax = 10;

/**
 * Returns the report for a terminal. For a large batch, it shows only the totals and the first explanations.
 * `resultPath` is the result file that has the rest.
 */
export async function formatSummaryLines(
  admission: LazyAdmission,
  explain: boolean,
  resultPath: string | undefined,
): Promise<Iterable<string>> {
  const verdicts = Array.from(admission.operations, ({ verdict }) => ({ verdict }));
  return verdicts.length <= listedOperationsMax
    ? formatAdmissionLines(admission, explain)
    : generateSummary(admission, verdicts, resultPath);
}

function* generateSummary(
  admission: LazyAdmission,
  verdicts: readonly Verdict[],
  resultPath: string | undefined,
): Generator<string> {
  const failed = (admission.database?.failed ?? []).map((): Verdict => ({ verdict: "failed" }));
  for (const line of formatTotals(admission, [...verdicts, ...failed])) yield `${line}\n`;
  const notAdmitted = verdicts.filter(({ verdict }) => verdict !== "admitted").length;
  if (notAdmitted > 0) yield "\n";
  let remaining = Math.min(notAdmitted, explainedOperationsMax);
  for (const operation of admission.operations) {
    if (remaining === 0) break;
    if (operation.verdict === "admitted") continue;
    remaining -= 1;
    for (const message of explainOperation(operation, admission)) yield `${message}\n`;
  }
  if (notAdmitted <= explainedOperationsMax) return;
  const hint =
    resultPath === undefined
      ? "pass --result FILE to save them"
      : `run yichus explain ${resultPath} ID to explain one`;
  yield `\n${notAdmitted - explainedOperationsMax} more were not admitted: ${hint}.\n`;
}

function* formatExplanations(admission: LazyAdmission): Generator<string> {
  for (const operation of admission.operations) yield* explainOperation(operation, admission);
  yield* explainOrderDependence(admission);
}

function formatRemark(operation: AdmissionOperation, { scale, database }: LazyAdmission): string {
  switch (operation.verdict) {
    case "admitted":
      if (database?.steps !== undefined) return "in arrival order";
      return operation.path === "search" ? "in the order found" : "in any order";
    case "deferred":
      return operation.why
        .map((reason) =>
          "bound" in reason
            ? `${reason.bound} on ${reason.key}, ${formatExcess(reason, scale)}`
            : reason.property,
        )
        .join("; ");
    case "refused":
      return operation.rule;
    case "inconclusive":
      return operation.reason;
  }
}

function formatTotals(admission: LazyAdmission, operations: Iterable<Verdict>): readonly string[] {
  // In the result's JSON, `price` compares the admitted count with other strategies, and `starving` lists the
  // operations that were deferred repeatedly.
  const { order, price, replay, starving } = admission;
  const lines = [`${formatVerdictCounts(operations)}.`];
  if (starving !== undefined && starving.length > 0) {
    lines.push(`Repeatedly deferred: ${starving.join(" ")}`);
  }
  if (order !== "any") lines.push(`Write order: ${order.join(" ")}`);
  if (price !== null) {
    const formatBest = ({ size, proof }: { size: number; proof: string }): string =>
      proof === "bound" ? `at most ${size}` : String(size);
    lines.push(
      `Admitted ${price.admitted}; best in any order ${formatBest(price.bestAnyOrder)}; one by one in arrival order ${price.arrivalSerial}; best in one fixed order ${formatBest(price.bestFixedOrder)}.`,
    );
  }
  lines.push(
    admission.handlers === "none"
      ? "No handlers were replayed: the operations come from JSON rules."
      : formatReplay(replay),
  );
  return lines;
}

/** Yields aligned columns without trailing spaces. */
function* formatTable(rows: readonly Row[], measure: WidthMeasure): Generator<string> {
  // The last column needs no padding.
  const widths = columnTitles
    .slice(0, -1)
    .map((title, column) =>
      rows.reduce(
        (width, { cells }) => Math.max(width, measure(cells[column] ?? "")),
        title.length,
      ),
    );
  yield formatRow(columnTitles, widths, measure);
  for (const { cells } of rows) yield formatRow(cells, widths, measure);
}

const columnTitles = ["id", "operation", "verdict", ""];

type Verdict = { readonly verdict: AdmissionOperation["verdict"] | "failed" };

type Row = Verdict & { readonly cells: readonly string[] };

function toRow(operation: AdmissionOperation, admission: LazyAdmission, isWarned: boolean): Row {
  const { id, operation: handler, verdict } = operation;
  const warning = isWarned ? '; a limit is false after its writes: set "check"' : "";
  return { verdict, cells: [id, handler, verdict, formatRemark(operation, admission) + warning] };
}

function formatRow(
  row: readonly string[],
  widths: readonly number[],
  measure: WidthMeasure,
): string {
  const padded = row.map((cell, column) => padToWidth(cell, widths[column] ?? 0, measure));
  return `${padded.join("  ").trimEnd()}\n`;
}
