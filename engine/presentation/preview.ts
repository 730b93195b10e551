import { decodeText } from "@receipts/formats/text/decode-text.ts";
import { isText } from "../bytes.ts";
import { isReadAsCsv } from "../results/csv.ts";
import { describeLongRow } from "../results/long-rows.ts";
import { decodeResultText, UnreadableResultError } from "../results/result-text.ts";
import { parseJsonResult } from "../results/result-value.ts";

type NamedBytes = { readonly name: string; readonly bytes: Uint8Array };

/** A run's page links to a larger output instead of showing it, so that it loads quickly. */
export const previewBytesMax = 100_000;

/** A run's page shows this many rows of a table, and links to the rest. */
export const previewRowsMax = 200;

/** Returns the text of a file of unknown type, or undefined if it has none. */
export function getFileText(bytes: Uint8Array): string | undefined {
  const decoded = decodeText(bytes);
  return decoded.ok ? decoded.value : undefined;
}

/** Returns the text of a file that a browser encodes again, or undefined if it is not UTF-8 text. */
export function getUtf8Text(bytes: Uint8Array): string | undefined {
  return isText(bytes) ? getFileText(bytes) : undefined;
}

/** Decodes an output file for a preview. Returns undefined if its encoding is unknown. */
export function decodePreview({ name, bytes }: NamedBytes): string | undefined {
  return tryRead(() => decodeResultText(name, bytes));
}

/** Returns the text of an output file to search in, which is empty if its encoding is unknown. */
export function getPreviewText(file: NamedBytes): string {
  return decodePreview(file) ?? "";
}

/**
 * Parses a JSON output into a tree whose string and number leaves are their JSON text. Returns undefined for invalid
 * JSON.
 */
export function parsePreviewTree({ name, bytes }: NamedBytes): unknown {
  return tryRead(() => parseJsonResult(name, bytes, (value) => JSON.stringify(value)));
}

/** Returns whether a CSV file can be previewed as a table: it can be read, and its cells fit its header. */
export function hasTablePreview({ name, bytes }: NamedBytes): boolean {
  return (
    isReadAsCsv(name) &&
    tryRead(() => describeLongRow(name, bytes, undefined, [0, previewRowsMax]) === undefined) ===
      true
  );
}

function tryRead<Value>(read: () => Value): Value | undefined {
  try {
    return read();
  } catch (error) {
    if (error instanceof UnreadableResultError) return undefined;
    throw error;
  }
}
