import { resultText, UnreadableResult } from "receipts/results/result-text.ts";
import { jsonOf } from "receipts/results/result-value.ts";

type NamedBytes = { readonly name: string; readonly bytes: Uint8Array };

/** Decodes an output file as text for a preview. Bytes in an unknown encoding are shown as replacement characters. */
export function getPreviewText({ name, bytes }: NamedBytes): string {
  return tryRead(() => resultText(name, bytes)) ?? new TextDecoder().decode(bytes);
}

/**
 * Parses a JSON output into a tree whose string and number leaves are their JSON text. Returns undefined for invalid
 * JSON.
 */
export function parsePreviewTree({ name, bytes }: NamedBytes): unknown {
  return tryRead(() => jsonOf(name, bytes, (value) => JSON.stringify(value)));
}

function tryRead<Value>(read: () => Value): Value | undefined {
  try {
    return read();
  } catch (error) {
    if (error instanceof UnreadableResult) return undefined;
    throw error;
  }
}
