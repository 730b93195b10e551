import { tryParseJson } from "@receipts/formats/json/try-parse-json.ts";

export type Bytes = Uint8Array<ArrayBuffer>;
export type JsonObject = Record<string, unknown>;

/** Returns the bytes with each CRLF replaced by LF. */
export function withoutCarriageReturns(bytes: Uint8Array): Bytes {
  const kept = new Uint8Array(bytes.length);
  let [from, length] = [0, 0];
  for (let at = bytes.indexOf(0x0d); at !== -1; at = bytes.indexOf(0x0d, at + 1)) {
    if (bytes[at + 1] !== 0x0a) continue;
    kept.set(bytes.subarray(from, at), length);
    length += at - from;
    from = at + 1;
  }
  kept.set(bytes.subarray(from), length);
  return kept.subarray(0, length + bytes.length - from);
}

/** Parses a JSON object. Returns `undefined` for anything else. */
export function parseObject(bytes: Uint8Array): JsonObject | undefined {
  const value = tryParseJson(new TextDecoder().decode(bytes));
  return typeof value === "object" && value !== null ? (value as JsonObject) : undefined;
}

/** Returns the items of an array as objects, and an empty list for any other value. */
export function toObjectList(value: unknown): JsonObject[] {
  return Array.isArray(value) ? value.map((item) => Object(item)) : [];
}
