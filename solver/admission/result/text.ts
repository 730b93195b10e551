import type { AdmissionOperation } from "@receipts/formats/admission.ts";
import {
  countsOf,
  independenceSentences,
  replaySentence,
  sentencesOf,
} from "@receipts/formats/admission-sentences.ts";
import type { AdmissionInParts } from "@receipts/formats/admission-text.ts";

/** What a terminal shows of an admission: a line an operation, then what holds of the whole. */
export function* admissionLines(admission: AdmissionInParts, explain: boolean): Generator<string> {
  // Once: in a large batch each operation is made anew for who asks again.
  const rows = Array.from(admission.operations, rowOf);
  yield* table(rows);
  yield "\n";
  for (const line of whole(admission, rows)) yield `${line}\n`;
  if (!explain) return;
  let isFirst = true;
  for (const sentence of sentences(admission)) {
    yield isFirst ? `\n${sentence}\n` : `${sentence}\n`;
    isFirst = false;
  }
}

/** How many operations a terminal shows a line each, and of how many of more it says why they were left out. */
const listedMax = 40;
const toldMax = 10;

/**
 * The same for who looks at a terminal: of a large batch what holds of the whole, and why the first were left out.
 * \`result\` is the file that the rest is in.
 */
export function* summaryLines(
  admission: AdmissionInParts,
  explain: boolean,
  result: string | undefined,
): Generator<string> {
  const told = Array.from(admission.operations, ({ verdict }) => ({ verdict }));
  if (told.length <= listedMax) return yield* admissionLines(admission, explain);
  for (const line of whole(admission, told)) yield `${line}\n`;
  const left = told.filter(({ verdict }) => verdict !== "admitted").length;
  if (left > 0) yield "\n";
  let missing = Math.min(left, toldMax);
  for (const operation of admission.operations) {
    if (missing === 0) break;
    if (operation.verdict === "admitted") continue;
    missing -= 1;
    for (const sentence of sentencesOf(operation, admission)) yield `${sentence}\n`;
  }
  if (left <= toldMax) return;
  const how =
    result === undefined ? "--result FILE keeps them" : `yichus explain ${result} ID tells of one`;
  yield `\n${left - toldMax} more are not admitted: ${how}.\n`;
}

function* sentences(admission: AdmissionInParts): Generator<string> {
  for (const operation of admission.operations) yield* sentencesOf(operation, admission);
  yield* independenceSentences(admission);
}

function remark(operation: AdmissionOperation): string {
  switch (operation.verdict) {
    case "admitted":
      return operation.path === "search" ? "in the order found" : "in any order";
    case "deferred":
      return operation.why
        .map((why) =>
          "bound" in why ? `${why.bound} on ${why.key}, ${why.shortfall} short` : why.property,
        )
        .join("; ");
    case "refused":
      return operation.rule;
    case "inconclusive":
      return operation.reason;
  }
}

function whole(admission: AdmissionInParts, operations: Iterable<Verdict>): readonly string[] {
  const { order, price, replay, starving } = admission;
  const lines = [`${countsOf(operations)}.`];
  if (starving !== undefined && starving.length > 0) {
    lines.push(`Left out again and again: ${starving.join(" ")}`);
  }
  if (order !== "any") lines.push(`Order of the write: ${order.join(" ")}`);
  if (price !== null) {
    const best = ({ size, proof }: { size: number; proof: string }): string =>
      proof === "bound" ? `at most ${size}` : String(size);
    lines.push(
      `Admitted ${price.admitted}; best in any order ${best(price.bestAnyOrder)}; one by one in arrival order ${price.arrivalSerial}; best in one fixed order ${best(price.bestFixedOrder)}.`,
    );
  }
  lines.push(
    admission.handlers === "none"
      ? "No handler was replayed: the operations are declared as data."
      : replaySentence(replay),
  );
  return lines;
}

/** Columns as wide as their widest cell; no space at the end of a line. */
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

function rowOf(operation: AdmissionOperation): Row {
  const { id, operation: handler, verdict } = operation;
  return { verdict, cells: [id, handler, verdict, remark(operation)] };
}

function line(row: readonly string[], widths: readonly number[]): string {
  const padded = row.map((cell, column) => cell.padEnd(widths[column] ?? 0));
  return `${padded.join("  ").trimEnd()}\n`;
}
