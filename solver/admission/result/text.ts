import type { AdmissionOperation } from "@receipts/formats/solver/admission.ts";
import {
  amountText,
  countsOf,
  independenceSentences,
  replaySentence,
  sentencesOf,
} from "@receipts/formats/solver/admission-sentences.ts";
import type { AdmissionInParts } from "@receipts/formats/solver/admission-text.ts";

/** Yields the report: one line per operation, then the totals, then any explanations. */
export function* admissionLines(admission: AdmissionInParts, explain: boolean): Generator<string> {
  // Iterate only once, because each pass rebuilds the operations.
  const rows = Array.from(admission.operations, (each) => rowOf(each, admission.scale));
  yield* table(rows);
  yield "\n";
  for (const line of totals(admission, rows)) yield `${line}\n`;
  if (!explain) return;
  let isFirst = true;
  for (const sentence of sentences(admission)) {
    yield isFirst ? `\n${sentence}\n` : `${sentence}\n`;
    isFirst = false;
  }
}

/** A terminal lists up to `listedMax` operations; for a larger batch it explains the first `explainedMax` left out. */
const listedMax = 40;
const explainedMax = 10;

/**
 * Yields the report for a terminal, which shows only totals and the first explanations of a large batch.
 * `result` is the path of the file that has the rest.
 */
export function* summaryLines(
  admission: AdmissionInParts,
  explain: boolean,
  result: string | undefined,
): Generator<string> {
  const verdicts = Array.from(admission.operations, ({ verdict }) => ({ verdict }));
  if (verdicts.length <= listedMax) return yield* admissionLines(admission, explain);
  for (const line of totals(admission, verdicts)) yield `${line}\n`;
  const left = verdicts.filter(({ verdict }) => verdict !== "admitted").length;
  if (left > 0) yield "\n";
  let missing = Math.min(left, explainedMax);
  for (const operation of admission.operations) {
    if (missing === 0) break;
    if (operation.verdict === "admitted") continue;
    missing -= 1;
    for (const sentence of sentencesOf(operation, admission)) yield `${sentence}\n`;
  }
  if (left <= explainedMax) return;
  const how =
    result === undefined
      ? "pass --result FILE to save them"
      : `run yichus explain ${result} ID to explain one`;
  yield `\n${left - explainedMax} more were not admitted: ${how}.\n`;
}

function* sentences(admission: AdmissionInParts): Generator<string> {
  for (const operation of admission.operations) yield* sentencesOf(operation, admission);
  yield* independenceSentences(admission);
}

function remark(operation: AdmissionOperation, scale: number | undefined): string {
  switch (operation.verdict) {
    case "admitted":
      return operation.path === "search" ? "in the order found" : "in any order";
    case "deferred":
      return operation.why
        .map((why) =>
          "bound" in why
            ? `${why.bound} on ${why.key}, ${amountText(why.shortfall, scale)} short`
            : why.property,
        )
        .join("; ");
    case "refused":
      return operation.rule;
    case "inconclusive":
      return operation.reason;
  }
}

function totals(admission: AdmissionInParts, operations: Iterable<Verdict>): readonly string[] {
  const { order, price, replay, starving } = admission;
  const lines = [`${countsOf(operations)}.`];
  if (starving !== undefined && starving.length > 0) {
    lines.push(`Repeatedly deferred: ${starving.join(" ")}`);
  }
  if (order !== "any") lines.push(`Write order: ${order.join(" ")}`);
  if (price !== null) {
    const best = ({ size, proof }: { size: number; proof: string }): string =>
      proof === "bound" ? `at most ${size}` : String(size);
    lines.push(
      `Admitted ${price.admitted}; best in any order ${best(price.bestAnyOrder)}; one by one in arrival order ${price.arrivalSerial}; best in one fixed order ${best(price.bestFixedOrder)}.`,
    );
  }
  lines.push(
    admission.handlers === "none"
      ? "No handlers were replayed: the operations come from JSON rules."
      : replaySentence(replay),
  );
  return lines;
}

/** Yields aligned columns without trailing spaces. */
function* table(rows: readonly Row[]): Generator<string> {
  const widths = head.map((title, column) =>
    rows.reduce((width, { cells }) => Math.max(width, cells[column]?.length ?? 0), title.length),
  );
  yield line(head, widths);
  for (const { cells } of rows) yield line(cells, widths);
}

const head = ["id", "operation", "verdict", ""];

type Verdict = Pick<AdmissionOperation, "verdict">;

type Row = Verdict & { readonly cells: readonly string[] };

function rowOf(operation: AdmissionOperation, scale: number | undefined): Row {
  const { id, operation: handler, verdict } = operation;
  return { verdict, cells: [id, handler, verdict, remark(operation, scale)] };
}

function line(row: readonly string[], widths: readonly number[]): string {
  const padded = row.map((cell, column) => cell.padEnd(widths[column] ?? 0));
  return `${padded.join("  ").trimEnd()}\n`;
}
