import { distinguishValues, formatFullValue } from "../common/abridge.ts";
import type { RowFact } from "./facts.ts";

/** Formats the first query result that differs from a serial order's, as in `(ben), (ana) instead of (ana), (ben)`. */
export function formatResponseDifference(
  responses: readonly RowFact[],
  serialResponses: readonly RowFact[],
): string | undefined {
  for (let index = 0; index < Math.max(responses.length, serialResponses.length); index += 1) {
    const texts = [responses[index], serialResponses[index]].map(formatResponse);
    if (texts[0] !== texts[1]) return texts.map(distinguishValues(texts)).join(" instead of ");
  }
  return undefined;
}

function formatResponse(response: RowFact | undefined): string {
  if (response === undefined) return "no result";
  const rows = response.rows.map((row) =>
    row.map((value) => (value === 0 ? "a new id" : formatFullValue(value))).join(", "),
  );
  return rows.length === 0 ? (response.commandTag ?? "an error") : `(${rows.join("), (")})`;
}
