import { isReadAsCsv } from "../results/csv.ts";
import { describeDoubtfulRows } from "../results/csv-warnings.ts";
import { convertForPage } from "../results/declared-encoding.ts";
import { describeLongRow, describeLongRowAt } from "../results/long-rows.ts";
import { readOwnDocument } from "../results/own-documents.ts";
import { getTableDialect, hasRecordsAt } from "../results/result-table.ts";
import { decodeTerminalText, UnreadableResultError } from "../results/result-text.ts";
import { getResultValue } from "../results/result-value.ts";
import { readScaledTable, scaleInteger } from "../results/scaled-integers.ts";
import { findMarkers } from "./find-markers.ts";
import type { CommentPair } from "./pair-comments.ts";
import type { MarkerContent } from "./render-value.ts";

/** The reason why a marker cannot be filled. It is an error, unless accepting the run can remove it. */
export type Refusal = {
  readonly reason: string;
  readonly isStale?: true;
  /** The markers of a file that cannot be parsed share one error, which a page reports once. */
  readonly cause?: UnreadableResultError;
};

/** Looks up an output of a run, or else an input. */
type RunFiles = {
  /** Returns the full name of an abbreviated output. */
  readonly expand?: (file: string) => string;
  readonly get: (file: string) => Uint8Array | "withheld" | Refusal | undefined;
};

export type MarkerOutputs = RunFiles | "unknown run" | "not accepted";

type ReadResult =
  | {
      readonly ok: true;
      readonly value: MarkerContent;
      readonly warning?: string;
    }
  | ({ readonly ok: false } & Refusal);

/** Reads the content of a marker. The reason for a failure starts with the run's ID. */
export async function readContent(
  marker: CommentPair,
  outputs: MarkerOutputs,
): Promise<ReadResult> {
  const { id } = marker;
  if (outputs === "not accepted")
    return { ok: false, reason: `${id} has no accepted result`, isStale: true };
  const content = await readFile(marker, outputs);
  if (!content.ok) return { ...content, reason: `${id}: ${content.reason}` };
  if (content.warning === undefined) return content;
  return { ...content, warning: `${id}: ${content.warning}` };
}

async function readFile(
  marker: CommentPair,
  outputs: RunFiles | "unknown run",
): Promise<ReadResult> {
  if (outputs === "unknown run")
    return { ok: false, reason: "deploy-manifest.json has no such run" };
  const file = outputs.expand?.(marker.file) ?? marker.file;
  const bytes = outputs.get(file);
  if (bytes === undefined)
    return { ok: false, reason: `the run has no output ${marker.file}, and no such input` };
  if (bytes === "withheld") {
    const advice = `To publish it, pass its path in the project, or the name of a stream, to \`receipts accept ${marker.id} --publish\``;
    return {
      ok: false,
      reason: `the output ${file} is withheld, so no page can show it. ${advice}`,
    };
  }
  if ("reason" in bytes) return { ok: false, ...bytes };
  try {
    const converted = convertForPage(file, bytes, marker);
    const csv = marker.table ? getTableDialect(file, converted, marker) : marker.csv;
    const target = { ...marker, file, csv };
    const content = selectCheckedContent(target, converted);
    const reason = content.ok ? await checkScales(target, converted, content.value) : undefined;
    return reason === undefined ? content : { ok: false, reason };
  } catch (error) {
    if (!(error instanceof UnreadableResultError)) throw error;
    return { ok: false, reason: error.message, cause: error };
  }
}

/** Describes an amount of yichus or evenly that a marker would misstate. */
async function checkScales(marker: CommentPair, bytes: Uint8Array, content: MarkerContent) {
  const isSelected = content.kind === "value" || content.kind === "table";
  const document = isSelected && !marker.csv ? readOwnDocument(marker.file, bytes) : undefined;
  if (document === undefined) return undefined;
  const columns = marker.table?.columns?.map(([key]) => key);
  const keys = content.kind === "table" ? (columns ?? content.rows[0]) : undefined;
  // The schemas are slow to load, and most projects have no such document.
  const { describeWrongScale } = await import("./marker-scales.ts");
  return describeWrongScale(document, marker, keys);
}

function selectCheckedContent(marker: CommentPair, bytes: Uint8Array): ReadResult {
  if (marker.isMarkdown) return readMarkdown(marker.file, bytes);
  const longRow = findLongRow(marker, bytes);
  if (longRow !== undefined) return { ok: false, reason: longRow };
  const warning = describeDoubtfulRows(marker.file, bytes, marker.csv, "marker");
  if (warning === undefined) return selectContent(marker, bytes);
  // A misread table is the likely cause of a missing cell or column.
  const refuse = (reason: string): ReadResult => ({ ok: false, reason: `${reason}. ${warning}` });
  try {
    const content = selectContent(marker, bytes);
    return content.ok ? { ...content, warning } : refuse(content.reason);
  } catch (error) {
    if (!(error instanceof UnreadableResultError)) throw error;
    return refuse(error.message);
  }
}

function selectContent(marker: CommentPair, bytes: Uint8Array): ReadResult {
  const { file, pointer, table, csv, scale, columnScales } = marker;
  const isTable =
    table !== undefined ||
    (pointer === undefined ? isReadAsCsv(file, csv) : !csv && hasRecordsAt(file, bytes, pointer));
  if (!isTable && (columnScales || (scale !== undefined && pointer === undefined)))
    return { ok: false, reason: "a scale needs a pointer to one value, or a column of a table" };
  if (!isTable && pointer !== undefined) {
    const found = getResultValue(file, bytes, pointer, csv);
    if (!found.ok) return found;
    return { ok: true, value: { kind: "value", text: scaleInteger(String(found.value), scale) } };
  }
  if (!isTable) {
    return { ok: true, value: { kind: "code", text: decodeTerminalText(file, bytes) } };
  }
  // Short rows are padded, because renderers drop the cells that have no heading.
  const cells = readScaledTable(file, bytes, { ...marker, ...table });
  const length = cells.reduce((most, row) => Math.max(most, row.length), 1);
  const rows = (cells.length > 0 ? cells : [[]]).map((row) =>
    Array.from({ length }, (_, column) => row[column] ?? ""),
  );
  return { ok: true, value: { kind: "table", rows } };
}

function findLongRow({ file, pointer, csv }: CommentPair, bytes: Uint8Array): string | undefined {
  return pointer === undefined
    ? describeLongRow(file, bytes, csv)
    : describeLongRowAt(file, bytes, pointer, csv);
}

/** Reads generated Markdown, and refuses any that would end its marker early or hide the closing comment. */
function readMarkdown(file: string, bytes: Uint8Array): ReadResult {
  const text = decodeTerminalText(file, bytes).replace(/^\n+/, "").trimEnd();
  const page = `<!-- receipts a/b c as markdown -->\n\n${text}\n\n<!-- /receipts -->`;
  const outer = findMarkers(page).markers[0]?.outer;
  if (outer?.start === 0 && outer.end === page.length)
    return { ok: true, value: { kind: "markdown", text } };
  const reason = `${file} has a marker or an unclosed code block, so it cannot be inserted as Markdown. Correct the output`;
  return { ok: false, reason };
}
