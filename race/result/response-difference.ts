import { distinguishValues, formatFullValue } from "../common/abridge.ts";
import { newId, type RowFact } from "./facts.ts";

/** Formats the first query result that differs from a serial order's, as in `(ben), (ana) instead of (ana), (ben)`. */
export function formatResponseDifference(
  responses: readonly RowFact[],
  serialResponses: readonly RowFact[],
): string | undefined {
  for (let index = 0; index < Math.max(responses.length, serialResponses.length); index += 1) {
    const actual = formatResponse(responses[index]);
    const serial = formatResponse(serialResponses[index]);
    if (actual === serial) continue;
    const texts = [actual, serial];
    return texts.map(distinguishValues(texts)).join(" instead of ");
  }
  return undefined;
}

/** Formats the rows, as in `(a new id, ben)`, or else the command tag, as in `UPDATE 0`. */
function formatResponse(response: RowFact | undefined): string {
  if (response === undefined) return "no result";
  const rows = response.rows.map((row) =>
    row.map((value) => (value === newId ? "a new id" : formatFullValue(value))).join(", "),
  );
  return rows.length === 0 ? (response.commandTag ?? "an error") : `(${rows.join("), (")})`;
}
