import type { CellValue } from "@receipts/formats/solver/interleaving.ts";

/** Formats a cell's value compactly. */
export function formatCellValue(value: CellValue["value"]): string {
  if (Array.isArray(value)) return `[${value.map(formatCellValue).join(", ")}]`;
  if (typeof value === "string") return value;
  return JSON.stringify(value);
}
