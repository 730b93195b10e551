import { stripByteOrderMark } from "../text/byte-order-mark.ts";
import { tryParseJson } from "./try-parse-json.ts";

/** Returns the `schema` field of a JSON document. Returns undefined if the text is not JSON, or names no schema. */
export function readSchemaName(text: string): string | undefined {
  const { schema } = Object(tryParseJson(stripByteOrderMark(text)));
  return typeof schema === "string" ? schema : undefined;
}
