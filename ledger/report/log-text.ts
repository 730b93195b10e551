import type { BalanceExplanation, Log } from "../types.ts";
import { amountText } from "./words.ts";

export function logText(logs: readonly Log[]): string {
  const lines = logs.flatMap(({ groupName, entries }) => {
    const width = String(entries[0]?.number ?? "").length;
    return [
      groupName,
      ...entries.map(({ number, date, text, undoneBy }) => {
        const later = undoneBy === null ? "" : ` (superseded by ${undoneBy})`;
        return `  ${String(number).padStart(width)}  ${date}  ${text}${later}`;
      }),
    ];
  });
  return [...(lines.length === 0 ? ["no entries yet"] : lines), ""].join("\n");
}

/** Formats each balance as a column of amounts above their sum. */
export function whyText(reasons: readonly BalanceExplanation[]): string {
  const lines = reasons.flatMap(({ name, groupName, text, currency, parts }) => {
    const amounts = parts.map(({ minor }) => amountText(minor, currency));
    const width = Math.max(text.length, ...amounts.map((amount) => amount.length));
    return [
      `${name} in ${groupName}`,
      ...parts.map(
        (part, at) => `  ${part.date}  ${(amounts[at] ?? "").padStart(width)}  ${part.text}`,
      ),
      `  ${"total".padEnd("2026-10-03".length)}  ${text.padStart(width)}`,
    ];
  });
  return [...(lines.length === 0 ? ["no entries for this member"] : lines), ""].join("\n");
}
