import { formatMoney } from "../messages/problem-messages.ts";
import type { BalanceExplanation, Log } from "../types.ts";

export function formatLog(logs: readonly Log[]): string {
  const lines = logs.flatMap(({ groupName, entries }) => {
    const width = String(entries[0]?.number ?? "").length;
    return [
      groupName,
      ...entries.map(({ number, date, text, undoneBy }) => {
        const supersededNote = undoneBy === null ? "" : ` (superseded by ${undoneBy})`;
        return `  ${String(number).padStart(width)}  ${date}  ${text}${supersededNote}`;
      }),
    ];
  });
  return [...(lines.length === 0 ? ["no entries yet"] : lines), ""].join("\n");
}

/** Formats each balance as a column of amounts above their sum. */
export function formatBalanceExplanations(explanations: readonly BalanceExplanation[]): string {
  const lines = explanations.flatMap(({ name, groupName, text, currency, parts }) => {
    const amounts = parts.map(({ minor }) => formatMoney(minor, currency));
    const width = Math.max(text.length, ...amounts.map((amount) => amount.length));
    return [
      `${name} in ${groupName}`,
      ...parts.map(
        (part, index) => `  ${part.date}  ${(amounts[index] ?? "").padStart(width)}  ${part.text}`,
      ),
      `  ${"total".padEnd("2026-10-03".length)}  ${text.padStart(width)}`,
    ];
  });
  return [...(lines.length === 0 ? ["no entries for this member"] : lines), ""].join("\n");
}
